import type { SignUp } from './rules.ts';

/** The rows that wait for a confirmation. In the others, the token, the address and the name are null. */
export type SignUpTables = {
  'intake.sign_up': SignUp & { expires_at: Date; confirmed_at: Date | null };
};
