export {
  allCallsCrumb,
  type CallHead,
  callFrame,
  callPageWords,
  callTabs,
  nextStepLink,
  nextStepNames,
} from './calls/head.component.tsx';
export { OpenCalls } from './calls/rows.component.tsx';
export { StartingForms } from './calls/starting-forms.component.tsx';
export { type ContactForm, contactForm } from './colleagues/contact.component.tsx';
export { colleagueWords, companyDraftNotices, summaryText } from './colleagues/warning.component.tsx';
export { completenessRefusals, completenessWords, missingField } from './completeness/form.component.ts';
export { deskList, deskWarnings, ownerColumns } from './desk/list.component.ts';
export { deskPanel, Examination } from './desk/panel.component.tsx';
export { draftFilesField } from './documents/draft-files.component.ts';
export {
  type Documents,
  documentForms,
  documentWords,
  missingDocuments,
  uploadField,
} from './documents/forms.component.tsx';
export { ClosedDraft, closedDraftWords } from './drafts/closed-draft.component.tsx';
export { lateFilingScreens, lateFilingWords } from './late-filing/screens.component.tsx';
export { type TemplateChoices, templateFaults, templateField } from './letters/fields.component.ts';
export { letterRefusals, placeAwardText, sampleValues, TextPreview } from './letters/preview.component.tsx';
export { notesSection } from './notes/notes.component.tsx';
export { replyForm, writingForm } from './requests/applicant-messages.component.ts';
export { dueField, followUpForms, messageField } from './requests/forms.component.ts';
export {
  messageWords,
  RequestSigns,
  RequestTurns,
  reasonNames,
  type ThreadWording,
  threadRefusals,
  threadWords,
} from './requests/thread.component.tsx';
export { signUpApproval, signUpRefusals, signUpWords } from './sign-up/approval.component.tsx';
export { inviteeFields, organisationField } from './sign-up/fields.component.ts';
export { DifferenceTable, formDifferences } from './versions/differences.component.tsx';
