import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { colleaguesData } from './colleagues/data.ts';
import { draftsData } from './drafts/data.ts';
import { lateFilingData } from './late-filing/data.ts';
import { lettersData } from './letters/data.ts';
import { notesData } from './notes/data.ts';
import { requestsData } from './requests/data.ts';
import { signUpData } from './sign-up/data.ts';

export const intakeData: readonly DataDeclaration[] = [
  draftsData,
  lettersData,
  requestsData,
  lateFilingData,
  colleaguesData,
  signUpData,
  notesData,
];
