// Whom a jury's forms mail.
import type { Said } from '#kit/base/i18n.ts';
import type { Mailed } from '#kit/forms/mailed.ts';
import { activeJurors, type Jury } from '../model/jury.rules.ts';

const ifReassigned: Said = {
  fr: 'Si des jurés reçoivent de nouveaux dossiers',
  en: 'If jurors get new applications',
};

export const ifDueChanged: Said = {
  fr: 'Si la date limite ou les dossiers des jurés changent',
  en: 'If the deadline or the jurors’ applications change',
};

export const toRemoved: Mailed = {
  to: {
    fr: 'ce juré et à ceux qui reprennent ses dossiers',
    en: 'this juror and those who take over their applications',
  },
};

export function toReassigned(jury: Jury | null, when = ifReassigned): Mailed | null {
  return jury && { to: activeJurors(jury).length, when, atMost: true };
}

/** For a juror, who does not know the others. */
export const toReplacements: Mailed = {
  to: { fr: 'chaque juré qui en reprend un', en: 'each juror who takes one over' },
  when: { fr: 'Si des dossiers vous sont retirés', en: 'If applications are taken off your list' },
};
