export { MailNotice } from './parts/mail-notice.tsx';
