// How newsletter tools and teams write, in French or English, that somebody gets no mail.
import { parseBoolean } from '../../base/boolean.ts';
import { plainWords } from '../../base/text.ts';
import { saysNothing } from '../../base/unknown-words.ts';
import { mostly } from '../column-values.ts';

export type Meaning = 'objected' | 'dead' | 'allowed';

function anyOf(...lists: readonly string[]): string {
  return `(?:${lists.flatMap((list) => list.split(', ')).join('|')})`;
}

const refusing = anyOf(
  'unsub(?:scri\\w+|bed|s)?, desabo\\w*, opt(?:ed)? ?out, b(?:la|lo)ck ?list\\w*, liste (?:noire|rouge), suppress(?:ed|ion list)',
  '(?:do not|don t|dont) (?:e ?mail|mail|contact|send), ne (?:pas|plus) (?:(?:re)?contacter|ecrire|solliciter|envoyer), dnc',
  'ne (?:souhaite|veut) (?:pas|plus) (?:recevoir|etre contactee?), (?:non|not|never) ?(?:subscribed|abonnee?s?|opted in)',
  '(?:marked as |reported )?(?<!anti )spam(?: complaints?| reports?)?, complain(?:ed|ts?), oppos(?:ition|ee?), object(?:ed|ion)',
);
/** These refuse mail only where the heading or another value speaks of mail. */
const declining = anyOf(
  'desinscri\\w+, refus\\w*, stop, blocked, bloquee?s?, exclue?s?, exclusion, excluded, declined, denied, revoked, withdrawn',
  'non inscrite?s?, junk, plainte, transactional, disabled, desactivee?s?',
);
const bouncing = anyOf(
  '(?:hard ?)?bounce[ds]?, cleaned, nettoyee?s?, npai, undeliverable, non distribuable, rebond\\w*(?: definitif| permanent)?',
  'invalid (?:e ?mail|address), (?:adresse|e ?mail|courriel) (?:invalide|erronee?), clean time',
);
const subscribing = anyOf(
  'subscribe[dr]?, abonnee?s?, opt(?:ed)? ?in, aucun refus, no refusal, (?:e ?)?mailable, contactable',
);
const agreeing = anyOf(
  'accept\\w*, consent\\w*, autoris\\w+, allow\\w*, accord, agreed?, permission, granted, inscri(?:te?s?|ption), subscription, abonnement',
  'active?, actif, ok, valide?, confirmee?, confirmed, souhaite[zr]?, wants?, recevoir, recoit, receives?',
);
const mailing = anyOf(
  'news ?letters?, infolettres?, lettre d info\\w*, (?:e ?)?mailings?, envois groupes, liste de diffusion',
);
const mail = anyOf('e ?mails?, mails?, courriels?, marketing, communications?, campaigns, campagnes');
const status = anyOf('statuts?, status, state, etat');
const filler = anyOf(
  'a, au, aux, d, de, des, du, l, la, le, les, j, je, s, e, est, en, vous, nos, notre, par, tous, toutes, adresse, contact, heure',
  'is, has, of, from, to, the, our, all, at, on, by, i, you, do, address, date, time, timestamp, global, list, liste, oui non, yes no',
);

const within = (...patterns: readonly string[]): RegExp => new RegExp(`\\b(?:${patterns.join('|')})\\b`);
const whole = (...patterns: readonly string[]): RegExp => new RegExp(`^(?:${patterns.join('|')})(?: e)?$`);

const heading = {
  aboutMail: within(refusing, bouncing, subscribing, mailing),
  nearMail: within(mail),
  decides: within(declining, agreeing, status, 'no, pas, sans'),
  mayBe: within(anyOf('desinscri\\w+, consent\\w*, rgpd, gdpr, sollicit\\w+, stop, blocked, bloquee?')),
  status: within(status),
  refuses: within(refusing, declining),
  bounces: within(bouncing),
  known: new RegExp(
    within(refusing, bouncing, declining, subscribing, agreeing, mailing, mail, status, filler),
    'g',
  ),
  otherSubject: within(
    anyOf(
      'sms, whatsapp, phone, telephone, calls?, postal, photos?, image, soft, double, ip, id, title, url, link, lien',
    ),
    anyOf('reason, motif, raison, source, rate, taux, nombre, nb, linkedin, twitter, instagram'),
  ),
};

/** Brevo lists the channels that somebody is subscribed to or blocked from, as `['email_marketing', 'sms_marketing']`. */
const channels = /^(?:(?:(?:email|sms|whatsapp|push) marketing|transactional sms) ?)+$/;

const value = {
  objected: whole(refusing),
  dead: whole(bouncing),
  subscribed: whole(subscribing),
  declined: whole(declining),
  invalid: whole('invalide?'),
  agreed: whole(agreeing, 'soft ?bounced?'),
  mayRefuse: within(
    refusing,
    bouncing,
    'desinscri\\w+',
    `(?:no|pas de|stop|refus\\w*) (?:${mailing}|${mail})`,
  ),
};

const wish = {
  start: new RegExp(
    `^${anyOf(
      '(?:oui |yes )?(?:je (?:souhaite|veux|desire|consens|m abonne|m inscris)|j (?:accepte|autorise|aimerais))',
      '(?:souhaitez|voulez|acceptez|desirez|aimeriez) vous, tenez moi, recevoir',
      '(?:oui |yes )?(?:i (?:want|wish|would like|d like|agree|consent)|keep me|send me|sign me up|subscribe me)',
      'would you like, do you (?:want|wish|agree), receive',
    )}\\b`,
  ),
  subject: within(
    mailing,
    anyOf('recevoir, receiv\\w+, inform\\w+, updated?s?, news, actualites, abonne\\w*, (?:re)?contacte\\w*'),
  ),
  reversed: within(
    refusing,
    declining,
    anyOf(
      'ne, n, pas, plus, sans, aucune?, moins, arret\\w*, retir\\w*, supprim\\w*, no, not, never, fewer, less, remov\\w*, delet\\w*',
    ),
  ),
};

/** Whether these plain words ask for something to be sent, as « Je souhaite recevoir… » does. They may be about anything. */
export function isWish(words: string): boolean {
  return wish.start.test(words) && wish.subject.test(words) && !wish.reversed.test(words);
}

/** The yes or the no of a cell, by its `cellKind`: also « Oui, avec plaisir », « Non merci » and "Declined". */
export function answerIn(kind: string): '#yes' | '#no' | null {
  if (kind === '#yes' || /^(?:oui|yes|ja|si|j accepte|accepted|agreed?|i agree)\b/.test(kind)) return '#yes';
  const isNo =
    /^(?:non|no) (?:merci|thanks?|je|j|i|pas|not)\b|^(?:non$|no$|nein|je refuse|declined|pas maintenant)\b/.test(
      kind,
    );
  return kind === '#no' || isNo ? '#no' : null;
}

export interface HeadingSense {
  /** `status`: of anything. `other`: another channel, or a detail of a refusal. */
  readonly subject: 'mail' | 'maybe' | 'status' | 'other' | null;
  /** What yes means under it. Null if one of its words is unknown, since that word may reverse it. */
  readonly yes: Meaning | null;
}

export function readHeading(text: string): HeadingSense {
  const words = plainWords(text.slice(0, 200).replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2'));
  const namesMail = heading.nearMail.test(words);
  if (heading.otherSubject.test(words) && !namesMail) return { subject: 'other', yes: null };
  const isMail = heading.aboutMail.test(words) || (namesMail && heading.decides.test(words));
  const wished = isWish(words) ? 'allowed' : null;
  if (!isMail && !heading.mayBe.test(words))
    return { subject: heading.status.test(words) ? 'status' : null, yes: wished };
  const isKnown = words.replace(heading.known, '').trim() === '';
  // « E-mail confirmé » and « Statut de l'e-mail » say nothing of what its owner wants.
  if (!isKnown || /\b(?:valid|confirm|acti[fv])/.test(words)) return { subject: 'maybe', yes: wished };
  const subject = isMail ? 'mail' : 'maybe';
  if (heading.bounces.test(words)) return { subject, yes: 'dead' };
  if (heading.refuses.test(words)) return { subject, yes: 'objected' };
  return { subject, yes: heading.status.test(words) ? null : 'allowed' };
}

/** What the cells that share one meaning have in common. It is empty for a blank. */
export function cellKind(cell: string): string {
  const text = cell.trim().slice(0, 100);
  const answer = /^x$/i.test(text) || parseBoolean(text);
  if (answer !== null) return answer ? '#yes' : '#no';
  if (text === '' || saysNothing(text) || /^(?:null$|0000-00-00)/i.test(text)) return '';
  if (/^\d{4}-\d\d-\d\d/.test(text) || mostly('date', [text])) return '#date';
  return mostly('number', [text]) ? '#number' : plainWords(text) || text;
}

/** For a word that speaks of mail under any heading. */
export function ownMeaning(kind: string): Meaning | null {
  if (value.objected.test(kind)) return 'objected';
  if (value.dead.test(kind)) return 'dead';
  return value.subscribed.test(kind) ? 'allowed' : null;
}

/** For a cell that is no refusal: whether it also says that the person wants mail. */
export function isAgreement(kind: string): boolean {
  if (channels.test(kind)) return kind.includes('email');
  if (answerIn(kind) === '#yes' || isWish(kind)) return true;
  return kind === '#date' || value.subscribed.test(kind) || value.agreed.test(kind);
}

export function mayRefuse(kind: string): boolean {
  return value.mayRefuse.test(kind);
}

/** In a column that is known to be about mail, and has these kinds of cells. Null when it must be asked. */
export function meaningOf(kind: string, { yes }: HeadingSense, kinds: ReadonlySet<string>): Meaning | null {
  if (kind === '#yes' || kind === '#date') return yes;
  if (channels.test(kind)) return kind.includes('email') ? yes : 'allowed';
  if (kind === '#no') return yes && (yes === 'allowed' ? 'objected' : 'allowed');
  const isOptOut = yes === 'objected' || yes === 'dead';
  // Beside ticks alone, a blank may be a no, or somebody who was never asked.
  if (kind === '') return !isOptOut && kinds.has('#yes') && !kinds.has('#no') ? null : 'allowed';
  if (value.declined.test(kind)) return 'objected';
  if (value.invalid.test(kind)) return 'dead';
  return ownMeaning(kind) ?? (!isOptOut && value.agreed.test(kind) ? 'allowed' : null);
}
