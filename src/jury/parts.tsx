export {
  addressRefusals,
  InvitedNotice,
  invitedQuery,
  jurorsQuestion,
  juryWords as sharedJuryWords,
  readInvitees,
} from './panels/invitations.component.tsx';
