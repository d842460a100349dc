import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { editingData } from './editing/data.ts';
import { invitationsData } from './invitations/data.ts';
import { questionsData } from './questions/data.ts';
import { registrationsData } from './registrations/data.ts';

export const eventsData: readonly DataDeclaration[] = [
  registrationsData,
  invitationsData,
  questionsData,
  editingData,
];
