// Whom a jury's forms mail.
import type { Mailed } from '#kit/forms/mailed.ts';
import { activeJurors, type Jury } from '../model/jury.rules.ts';

export function toReassigned(jury: Jury | null): Mailed | null {
  const when = { fr: 'Si des jurés reçoivent de nouveaux dossiers', en: 'If jurors get new applications' };
  return jury && { to: activeJurors(jury).length, when, atMost: true };
}

/** For a juror, who does not know the others. */
export const toReplacements: Mailed = {
  to: { fr: 'chaque juré qui en reprend un', en: 'each juror who takes one over' },
  when: { fr: 'Si des dossiers vous sont retirés', en: 'If applications are taken off your list' },
};
