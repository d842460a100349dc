import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { withdrawals } from './withdrawals.actions.ts';

export const restoreData: DataDeclaration = { tables: {}, obligations: withdrawals };
