// What a cell says of a request: granted, refused or undecided. Only a whole cell that is certain is read.
import { plainWords } from '../base/text.ts';

export type Decision = 'granted' | 'refused' | 'pending';

const subjects = /^(?:dossier|demande|aide|subvention|projet|candidature|label|application|request|grant) /;

/** The plain words of a status, without its rank and its subject: « 3 - Dossier refusé » is « refuse ». Empty if it is in doubt. */
export function statusWords(text: string): string {
  return text.includes('?') ? '' : plainWords(text).replace(/^\d+ /, '').replace(subjects, '');
}

const granted =
  /^(?:(?:accord|attribu|accept|approuv|octroy|vot|notifi|conventionn|allou)ee?s?|accord|(?:avis )?favorable|retenue?s?|laureate?s?|awarded|approved|granted|accepted|successful)$/;
const refused =
  /^(?:(?:refus|rejet|abandonn|annul|retir|desist|ecart)ee?s?|refus|rejet|abandon|retrait|desistement|(?:avis )?defavorable|non (?:retenu|eligible|accorde|attribue|recevable)e?s?|ineligible|irrecevable|(?:classee? )?sans suite|refused|rejected|declined|denied|unsuccessful|not (?:awarded|approved|selected|eligible)|cancell?ed|withdrawn)$/;
const pending =
  /^(?:en (?:instruction|cours d instruction|cours d examen|attente de decision)|a l etude|a instruire|(?:depos|ajourn)ee?s?|instruite?|brouillon|submitted|reviewed|under review|in review|deferred|draft)$/;

export function decisionOf(text: string): Decision | undefined {
  const words = statusWords(text);
  if (granted.test(words)) return 'granted';
  if (refused.test(words)) return 'refused';
  return pending.test(words) ? 'pending' : undefined;
}
