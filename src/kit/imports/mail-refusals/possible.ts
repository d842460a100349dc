// The columns that may say who refuses mail although their heading is not a known one. They are asked about, never applied.
import { plainWords } from '../../base/text.ts';
import { otherKinds } from './rows.ts';
import { answerIn, isWish, mayRefuse, readHeading } from './words.ts';

const newsWords =
  /\b(?:news\w*|actus?|actualites?|nouvelles|infolettres?|lettres?|bulletins?|digest|(?:e ?)?mail\w*|courriels?|diffusion|envois?|envoyer|send|messages?|notif\w+|invitations|updates|keep me|offres|offers|promotions|prospection|marketing|communications?|infos?|informations?|inform(?:e|ee|es|er|ed)|au courant|posted|in touch|hear from|rec(?:evoir|oit|oive|eives?|eiving)|(?:re)?contact(?:e|ee|es|er|ed)|contact (?:me|you)|ecrire|abonn\w+|subscri\w+|opt ?ins?|boletin|suscri\w+)\b/;
/** Without their negation, these words head ordinary columns, such as « Relancé » or « Publicité ». */
const leaveAlone =
  /\b(?:pas|plus|sans|stop|no|not|don t) (?:de |etre )?(?:derang\w+|relanc\w+|demarch\w+|joindre|pub|publicites?|disturb|solicit\w*)\b/;
/** A consent whose subject is not named. */
const consentWords =
  /\b(?:accept\w*|autoris\w+|accord|agree\w*|permissions?|preferences?|refus\w*|donnees|privacy|confidentialite)\b/;
/** These lists only spare questions. */
const notMail =
  /^(?:active|paid) subscription$|^double opt|\b(?:label|type|format)$|^(?:e ?mail|adresse|courriel) (?:verifi|open|ouvert|sent|envoye)|\b(?:opens|opened|clicks|clicked)\b/;
const otherTopics =
  /\b(?:adherente?s?|adhesion|membres?|members?|presente?s?|presence|attended|checked|check in|payee?|paid|cotisation|benevole|mentor|jury|vip|statuts|reglement|conditions|cg[uv]|terms|charte|images?|photos?|sms|whatsapp|telephone|phone|rating|score|id|numero|nombre|nb|count|quantite|quantity|cc|plan|gmtoff|dstoff|repas|dejeuner|cocktail)\b/;
const lapsed =
  /\b(?:inacti\w+|disabled|desactive\w*|cancel\w*|annul\w+|archiv\w+|resili\w+|suspend\w+|paused|deleted|supprime\w*|removed|retire\w*|retrait|radie\w*|pending|en attente|unconfirmed|non confirme\w*)\b/;

function wordsOf(heading: string): string {
  return plainWords(heading.slice(0, 300).replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2'));
}

export function mayBeAboutNews(heading: string): boolean {
  const words = wordsOf(heading);
  const isConsent = (consentWords.test(words) || leaveAlone.test(words)) && !otherTopics.test(words);
  return !notMail.test(words) && (newsWords.test(words) || isConsent);
}

/**
 * `kinds` are the column's values, by `cellKind`. In a file that subscribes its people, any column of answers may be the one,
 * and so may a status or a date of leaving.
 */
export function mayHoldRefusals(heading: string, kinds: readonly string[], subscribes: boolean): boolean {
  const [words, filled] = [wordsOf(heading), kinds.filter(Boolean)];
  if (subscribes && filled.some(mayRefuse) && readHeading(heading).subject !== 'other') return true;
  if (filled.includes('#number')) return false;
  // A form's ticked box repeats its label.
  if (filled.some((kind) => isWish(kind) && newsWords.test(kind))) return true;
  const answers = filled.filter((kind) => answerIn(kind) !== null || mayRefuse(kind));
  const holdsAnswers = answers.length > 0 && answers.length * 2 >= filled.length;
  if ((mayBeAboutNews(heading) && holdsAnswers) || (isWish(words) && filled.length > 0)) return true;
  if (!subscribes || notMail.test(words) || otherTopics.test(words)) return false;
  if (mayBeAboutNews(heading) && filled.some((kind) => kind !== '#date') && !filled.includes(otherKinds))
    return true;
  const isLeaving = filled.some((kind) => lapsed.test(kind) && kind.split(' ').length <= 4);
  return holdsAnswers || isLeaving || (lapsed.test(words) && filled.length > 0);
}
