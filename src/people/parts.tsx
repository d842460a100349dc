export { MailStatusNote, mailStatusColumn } from './mail-status/status.component.tsx';
export { leaverNotice } from './mandates/departure-notice.component.tsx';
export { organisationKindName, organisationKindQuestion } from './mandates/organisations.component.ts';
export { closedField, closedQuestion, skipsClosed } from './outbox/closed.component.ts';
export { MailFailureReason } from './outbox/failure.component.tsx';
export { MailNotice } from './outbox/mail-notice.component.tsx';
export { signatureOf } from './outbox/signature.component.ts';
export { PrivacyNotice } from './privacy/notice.component.tsx';
export { demoAdvice } from './sign-in/demo-advice.component.tsx';
