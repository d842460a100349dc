import { hidden } from '#kit/http/route-line.ts';
import { officePermissions } from '../../core/office.permissions.ts';

export const instructionRead = hidden(officePermissions, 'instruction.read');
export const instructionKeep = hidden(officePermissions, 'instruction.keep');
