// What scraped files and lists of people hold in the place of an organisation's name.
import { plainWords } from '#kit/base/text.ts';

const amount =
  /\d ?(?:[km]|mds?|millions?|milliards?)? ?(?:[€$£]|(?:d['’]|de )?(?:euros?|dollars?)\b)|[€$£] ?\d|\d ?milli(?:on|ard)/i;
/** In small letters: a brand gives such a word a capital. */
const newsVerb =
  /\s(?:l[èe]ven?t?|annonce|lance|boucle|clôture|finalise|réalise|obtient|devient|rachète|acquiert|signe|recrute|remporte|dévoile|arrive|est|se|raises|raised|secures|closes|announces|launches|acquires|lands|becomes)\s|\ss['’]\p{Ll}/u;
/** A word in small letters before an article is a verb, unless it is a preposition: « Orvalys invente la lettre ». */
const verbAndObject =
  /\s(?!(?:entre|contre|comme|outre|avant|devant|pendant|durant|tout|toute)\s)\p{Ll}{3,}[et]\s(?:(?:les?|la|une?|son|sa|ses|leurs?|votre|vos)\s|l['’])[\p{Ll}\d]/u;

function isHeadline(name: string): boolean {
  return name.split(' ').length >= 3 && [amount, newsVerb, verbAndObject].some((one) => one.test(name));
}

/** A research unit's number, such as « UMR 5216 », or a program's identifier. */
export function isCode(name: string): boolean {
  return (
    /^(?:UM[A-Z]|U[A-Z]R|UPS|U|EA|FRE?|GDR|ERL|EMR|IR[LD]?|SFR)(?:[ _-]?[A-Z]{1,6})?[ _-]?\d{3,5}$/.test(
      name,
    ) || /^(?=(?:\D*\d){3})(?=.*[a-f])[\da-f-]{10,}$/.test(name)
  );
}

const occupation =
  /^(?:free ?lance|independante?|(?:auto|micro) ?entrepreneu(?:r|se)|etudiante?|student|particulier|retraitee?|retired|self employed|unemployed|(?:en recherche d|demandeu(?:r|se) d|sans) emploi|aucune?)$/;

/** What somebody who has no company writes under « Entreprise ». */
export function isOccupation(name: string): boolean {
  return occupation.test(plainWords(name));
}

export function isNotName(name: string): boolean {
  return name.length <= 300 && (isHeadline(name) || isCode(name) || isOccupation(name));
}
