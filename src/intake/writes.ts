export { answerContact } from './colleagues/contact.writes.ts';
export { addAsker, noteCompanyApplication, removeAsker } from './colleagues/writes.ts';
export { recordCompleteness } from './completeness/writes.ts';
export { attachFiles, storeFiles } from './core/attachments.writes.ts';
export { mailTeams } from './core/mail.writes.ts';
export { attachChosenFiles } from './documents/draft-files.writes.ts';
export { attachDocuments, withdrawDocuments } from './documents/writes.ts';
export { recordLateFiling } from './late-filing/writes.ts';
export {
  addApplicantMessage,
  addApplicantNotice,
  addManagerReply,
} from './requests/applicant-messages.writes.ts';
export { requestWrites } from './requests/writes.ts';
export { answerSignUp, enterApplicant, takeSignUp } from './sign-up/admission.writes.ts';
export { requestSignUp } from './sign-up/request.writes.ts';
