// Reads a function as a list words it. Only what is certain gives a seat, the presidency or a rank.
import { plainWords } from '#kit/base/text.ts';
import type { AssemblyNow } from '../model/assembly.rules.ts';
import { ordinalOf } from './ordinals.rules.ts';

export type RoleContext = Pick<AssemblyNow, 'name' | 'profile'>;

export interface Role {
  /**
   * `unclear-…`: they have a seat, and chair something that may be this assembly.
   * `warning`: its words say that the person may have no seat.
   */
  readonly kind:
    | 'member'
    | 'president'
    | 'vice'
    | 'substitute'
    | 'unclear-president'
    | 'unclear-vice'
    | 'unknown'
    | 'warning';
  /** The vice-president's number, where one is stated. */
  readonly rank?: number | null;
}

/** One part of a function. A member with `duties` may be followed by words that only describe them. */
interface Clause extends Omit<Role, 'kind'> {
  readonly kind: Role['kind'] | 'duties' | 'titular' | 'rank' | 'body';
}

const substituteWord = /\b(?:suppl\w*|supp|substitutes?|alternates?|stand ins?)\b/;
const warningWord = new RegExp(
  `^(?:ancien\\w*|ex|former|past|non|pas|not|no|futur\\w*)\\b|\\b(?:${[
    'demis\\w*|deced\\w*|deces|sortante?s?|radie\\w*|revoque\\w*|exclue?s?|suspendu\\w*|ineligible|battue?s?',
    'honoraires?|honneur|emerite|invite\\w*|consultati\\w*|observat\\w*|auditeurs?|auditrices?|candidate?s?',
    'sans (?:voix|droit|vote|siege|mandat)|non (?:elue?s?|reelue?s?|votante?s?|voting|reconduite?s?)|ne \\w+ (?:plus|pas)',
    'rempla[cs](?!er\\b)\\w*|jusqu|quitte\\w*|retire\\w*|termine\\w*|echu|annule\\w*|fin d[eu] (?:mandat|fonctions?)|en attente|vacante?',
    'resign\\w*|deceased|died|retired|outgoing|honorary|emeritus|guests?|observers?|advisory|until|left',
  ].join('|')})\\b`,
);
const dutiesStart =
  / (?:charge|chargee|en charge|delegue|deleguee|referente?|responsable|aupres|a|au|aux|pour|in charge|responsible|for|with)\b.*$/;
const vice =
  /^(.*?) ?\b(?:vice ?(?:presidente?s?|presidence|pdte?|pres|chair\w*)|v ?p|deputy chair\w*)\b ?(.*)$/;
const deputyMayor =
  /^(.*?) ?\b(?:(?:maires? )?adjointe?s?(?: (?:au|a la|du) maire)?|deputy mayors?)\b ?(.*)$/;
const president = /^(?:presidente?s?|presidence|pdte?|chair(?:man|woman|person)?)\b ?(.*)$/;
const mayor = /^(?:maires?|mayors?)\b ?(.*)$/;
const memberWord = new RegExp(
  `^(?:${[
    'conseill(?:er|ere)s?|membres?|delegue\\w*|titulaires?|tit|t|elue?s?|reelue?s?|reconduite?s?|representante?s?',
    'communautaires?|metropolitaine?s?|municipa\\w+|departementa\\w+|regiona\\w+|territoria\\w+|syndica\\w+|simple',
    'administrat(?:eur|rice)s?|questeure?s?|tresori(?:er|ere)s?|secretaires?|rapporteure?s?|rapporteuse|doyen\\w*',
    'deputee?|senat(?:eur|rice)|acti(?:f|ve)s?|votante?s?|nouveau|nouvel|nouvelle|entrante?s?|aucune?|neant|droit',
    'councill?ors?|council|members?|delegates?|elected|full|ordinary|voting|sitting|treasurer|secretary|board|none',
  ].join('|')})$`,
);
const link = /^(?:de la|de l|du|des|de|d|of the|of)\b ?/;
const otherBody =
  /^(?:commission|committee|comite(?! syndical$)|groupe?|ccas|cias|cao|syndicat|office|regie|societe|sem|spl|seance|agence|conseil (?:de (?!la communaute|la metropole|communaute|metropole)\w+|d exploitation|des))\b/;
const otherAssembly = /^(?:region\w*|departement\w*|conseil|senat|sdis|siv(?:om|u)|scot|petr)\b/;
const grouping =
  /^(?:conseil (?:communautaire|metropolitain|de (?:la )?(?:communaute|metropole)|d agglo\w*)|comite syndical|communaute|agglo\w*|metropole|epci|intercommunalite|interco|cc|cu)\b/;
/** « de la CA du Val », « de Val Exemple Agglo ». */
const groupingName = /^de la ca\b|^de? (?:(?!\b(?:de|du|des|l|la)\b).)* (?:agglo\w*|metropole|communaute)$/;
const ownComplement =
  /^(?:la |l |the )?(?:bureau|conseil(?! de developpement)|council|board|commission|committee|groupe?|commune|communaute|agglo\w*|metropole|droit|seance|age|opposition|majorite|exercice|ccas|cias|cao)\b/;
const warningAnywhere =
  /\b(?:demis|deced|jusqu|sans voix|voix consult|a quitte|a titre|en cas d|remplacer|suppleer)/;

/** Whether the words after « président » name this assembly or another body. */
function bodyOf(words: string, { name, profile }: RoleContext): 'own' | 'other' | 'unclear' {
  if (/^(?:en exercice|elue?|reelue?|titulaire|)$/.test(words)) return 'own';
  const body = words.replace(link, '');
  const isAssociation = profile === 'association';
  if (/^(?:conseil|assemblee|council|assembly|board)$/.test(body)) return 'own';
  if (isAssociation && /^(?:association|conseil d administration|ca)$/.test(body)) return 'own';
  if (` ${plainWords(name)} `.includes(` ${body} `)) return 'own';
  if (otherBody.test(body)) return 'other';
  if (!grouping.test(body) && !groupingName.test(words)) return 'unclear';
  return isAssociation || profile.startsWith('commune') ? 'other' : 'own';
}

/** `before` and `after` surround the word for a vice-president. */
function viceClause(before: string, after: string, context: RoleContext): Clause {
  const [, number = '', rest = after] = /^((?:(?:n|no) ?)?\d{1,2})\b ?(.*)$/.exec(after) ?? [];
  const rank = ordinalOf(before) ?? ordinalOf(number);
  if (before !== '' && ordinalOf(before) === null) return { kind: 'unknown' };
  if (/^(?:administrati|technique)/.test(rest)) return { kind: 'unknown' };
  const body = bodyOf(rest, context);
  if (body === 'other') return { kind: 'duties' };
  // « 3e VP Mobilités » states duties without a link word.
  const isOwn = body === 'own' || !(link.test(rest) || otherAssembly.test(rest));
  return { kind: isOwn ? 'vice' : 'unclear-vice', rank };
}

function officeClause(head: string, context: RoleContext): Clause | null {
  const isCommune = context.profile.startsWith('commune');
  const [isVice, before = '', after = ''] = vice.exec(head) ?? [];
  if (isVice) return viceClause(before, after, context);
  const [isDeputy, ordinal = '', rest = ''] = deputyMayor.exec(head) ?? [];
  if (isDeputy) {
    const clause = viceClause(ordinal, rest.replace(/\b(?:de|du|des|d|of)\b.*/, '').trim(), context);
    // In a grouping of communes, these are offices held elsewhere.
    return isCommune || clause.kind === 'unknown' ? clause : { kind: 'duties' };
  }
  if (mayor.test(head))
    return { kind: isCommune && !/arrondissement|secteur/.test(head) ? 'president' : 'duties' };
  const body = president.exec(head)?.[1];
  if (body === undefined) return null;
  const kinds = { own: 'president', other: 'duties', unclear: 'unclear-president' } as const;
  return { kind: kinds[bodyOf(body, context)] };
}

/** « Vice-président au SDIS » and « président pour le secteur nord » may chair something else. */
function withPlace(office: Clause, duties: string): Clause {
  const place = /^ (?:a la|a l|a|au|aux|pour|aupres|for) (.*)/.exec(duties)?.[1];
  if (place === undefined) return office;
  if (office.kind === 'president') return { kind: 'unclear-president' };
  const isElsewhere = otherBody.test(place) || otherAssembly.test(place);
  return office.kind === 'vice' && isElsewhere ? { ...office, kind: 'unclear-vice' } : office;
}

function substituteClause(words: string, head: string): Clause {
  const isElsewhere = /\b(?:commission|cao|ccas|syndicat|comite|maire)\b/.test(
    words.split(substituteWord)[1] ?? '',
  );
  const isDoubtful =
    isElsewhere || warningWord.test(head) || /\bpresident|\btitulaire (?:et|ou)\b/.test(words);
  return { kind: isDoubtful ? 'warning' : 'substitute' };
}

function memberClause(written: string, head: string, hasDuties: boolean): Clause {
  const [title = '', complement] = head.split(/ (?:de|du|des|d|of|en) (.*)/);
  const titles = title.split(' ').filter((word) => ordinalOf(word) === null);
  if (title !== 'en exercice' && !titles.every((word) => memberWord.test(word))) {
    if (otherBody.test(head) || otherAssembly.test(head)) return { kind: 'body' };
    // A past participle, as « destitué », says what happened to the person. « Mobilité » is a noun.
    return { kind: /^\s*\p{L}{2,}[^t\s]ée?s?(?!\p{L})/iu.test(written) ? 'warning' : 'unknown' };
  }
  const isPlace =
    /\b(?:de |du |des |d[’']|of )(?:[Ll][ae]s? )?\p{Lu}\p{Ll}/u.test(written) &&
    !/^(?:prefe|cabinet|president|mair)/.test(complement ?? '');
  if (complement !== undefined && !isPlace && !ownComplement.test(complement)) return { kind: 'unknown' };
  if (/\btitulaire/.test(title)) return { kind: 'titular' };
  return { kind: hasDuties || complement !== undefined ? 'duties' : 'member' };
}

function readClause(written: string, context: RoleContext): Clause {
  const words = plainWords(written)
    .replace(/^(?:(?:m|mme|monsieur|madame|le|la|les|l|the) )+/, '')
    .replace(/\b(vp)(?=\d)|(?<=\d)(?=vp\b)/, '$1 ')
    .replace(/(adjointe?s?) (?:au|a la) maire/, '$1');
  const rank = ordinalOf(words);
  if (rank !== null) return { kind: 'rank', rank };
  const head = words.replace(dutiesStart, '');
  if (substituteWord.test(head)) return substituteClause(words, head);
  const office = officeClause(head, context);
  if (warningWord.test(head) || warningAnywhere.test(words)) return { ...office, kind: 'warning' };
  if (/^(?:maires?|presidente?) deleguee?s?\b/.test(words))
    return { kind: words.startsWith('maire') ? 'duties' : 'unclear-president' };
  return office ? withPlace(office, words.slice(head.length)) : memberClause(written, head, head !== words);
}

const separator =
  /[,;:/()[\]|+&\n]| [-–—] |(?<!vingt|trente) (?:et|and) (?=(?:\S+ )?(?:vice|vp\b|pr[ée]sident|maire\b|adjoint|suppl))/i;

function clausesOf(text: string): string[] {
  return text
    .normalize('NFKC')
    .replace(/(?<=\p{L})(?:\((?:e|ne|[èe]?re|rice)\)|[·•.-](?:e|ne|[èe]?re|rice)(?!\p{L}))/giu, '')
    .split(separator)
    .filter((clause) => plainWords(clause) !== '');
}

/** A blank is a plain member. Several functions may be given, as « 1er vice-président, maire de Plouha ». */
export function readRole(text: string, context: RoleContext): Role {
  const clauses = clausesOf(text.slice(0, 500)).map((written) => readClause(written, context));
  const has = (...kinds: Clause['kind'][]): boolean => clauses.some((one) => kinds.includes(one.kind));
  const own = clauses.find((one) => one.kind === 'vice');
  const rank = own?.rank ?? clauses.find((one) => one.rank && (!own || one.kind === 'rank'))?.rank ?? null;
  const hasOffice = has('president', 'vice', 'unclear-president', 'unclear-vice');
  if (has('warning')) return { kind: 'warning', rank };
  if (has('substitute'))
    return { kind: hasOffice || has('titular', 'unknown', 'body') ? 'warning' : 'substitute', rank };
  if (has('president') && !own) return { kind: has('body', 'unknown') ? 'unclear-president' : 'president' };
  if (own) return { kind: has('body') && rank === null ? 'unclear-vice' : 'vice', rank };
  if (hasOffice) return { kind: has('unclear-vice') ? 'unclear-vice' : 'unclear-president', rank };
  const isDescribed = clauses[0]?.kind === 'duties';
  const isUnknown = (has('unknown') && !isDescribed) || (has('body') && !has('member', 'titular', 'duties'));
  return { kind: isUnknown ? 'unknown' : 'member' };
}

/** Whether the text is a function, where a name or anything else could stand. */
export function isRoleText(text: string, context: RoleContext): boolean {
  const { kind } = readRole(text, context);
  // « René » ends like a past participle.
  const isCertain =
    kind === 'warning' ? warningWord.test(plainWords(text)) || speaksOfSubstitutes(text) : kind !== 'unknown';
  return /\p{L}{3}/u.test(text) && isCertain;
}

export function speaksOfSubstitutes(text: string): boolean {
  return substituteWord.test(plainWords(text));
}
