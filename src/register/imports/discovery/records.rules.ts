// Reads one record of a service, or the same record in a downloaded file. Fields that name people are never read.

import { readAmount } from '#kit/base/money.ts';
import { parseSiren } from '#kit/base/siren.ts';
import { tidyValue } from '#kit/base/text.ts';
import { isPlainDate } from '#kit/dates/calendar.ts';
import { parseDate } from '#kit/dates/parse-date.ts';
import { parseBoundedJson } from '#kit/formats/bounded-json.ts';
import { frenchCommunes } from '#register/actors/places/communes.rules.ts';
import { foldDistrict } from '#sirene/public.ts';
import { readActivity } from './activities.rules.ts';
import { type Criteria, meetsCriteria, sizeOfBand } from './criteria.rules.ts';
import type { Finding, Service, Turnover } from './finding.rules.ts';
import { isIgnoredFamily, isMove, isWithdrawal, judgmentKind, judgmentWords } from './notices.rules.ts';

/** What a territory wants to hear about. */
export interface Interest {
  readonly criteria: Criteria;
  /** The INSEE codes of its perimeter. */
  readonly communes: ReadonlySet<string>;
  /** Of its listed companies. */
  readonly sirens: ReadonlySet<string>;
  readonly today: string;
}

type Fields = Readonly<Record<string, unknown>>;

/** Older accounts and judgments are not proposed. */
const yearsBack = 4;

/** An object, or one written as JSON inside a text. Anything else has no fields. */
export function fieldsOf(value: unknown): Fields {
  if (typeof value !== 'string') return typeof value === 'object' && value !== null ? (value as Fields) : {};
  try {
    return value.startsWith('{') ? (parseBoundedJson(value) as Fields) : {};
  } catch {
    return {};
  }
}

/** Some notices hold UTF-8 that was decoded as Latin-1. */
function textOf(value: unknown): string {
  const text = typeof value === 'string' || typeof value === 'number' ? String(value) : '';
  const repaired = /[ÂÃ][\u0080-\u00bf]/.test(text) ? Buffer.from(text, 'latin1').toString() : text;
  return tidyValue(Buffer.from(repaired).toString().replaceAll('\0', ''));
}

function dayOf(value: unknown, { today }: Interest): string | null {
  const read = parseDate(textOf(value).replace(/T\d.*/, ''));
  return read.ok && isPlainDate(read.value) && read.value <= today ? read.value : null;
}

/** A spreadsheet drops the leading zeros. */
function sirenOf(value: unknown): string | null {
  const digits = String(value).replace(/\s/g, '');
  return /^\d{7,9}$/.test(digits) ? digits.padStart(9, '0') : null;
}

function centsOf(euros: unknown): string | null {
  const read = readAmount(textOf(euros).replace(/\s/g, ''));
  return read.ok && read.value !== null ? String(read.value) : null;
}

function isRecent(year: number, { today }: Interest): boolean {
  const age = Number(today.slice(0, 4)) - year;
  return age >= 0 && age <= yearsBack;
}

/** Null for a record that is not this service's. */
type RecordReader = (record: Fields, interest: Interest) => Finding[] | null;

/** This service does not say which accounts are confidential, so every 0 is unknown. Latest first. */
function turnoversOf(finances: unknown, interest: Interest): Turnover[] {
  return Object.entries(fieldsOf(finances))
    .flatMap(([year, accounts]) => {
      const cents = centsOf(fieldsOf(accounts)['ca']);
      const isKnown = cents !== null && cents !== '0' && /^\d{4}$/.test(year);
      return isKnown && isRecent(Number(year), interest) ? [{ year: Number(year), cents }] : [];
    })
    .reverse();
}

const readUnit: RecordReader = (record, interest) => {
  const siren = sirenOf(record['siren']);
  if (siren === null || !('statut_diffusion' in record)) return null;
  // A sole trader's name is a person's, and a legal form that is not given may be that one.
  if (record['statut_diffusion'] !== 'O' || !/^[02-9]\d{3}$/.test(textOf(record['nature_juridique'])))
    return [];
  const about = { siren, service: 'companies' } as const;
  const turnovers = turnoversOf(record['finances'], interest);
  const isActive = record['etat_administratif'] === 'A';
  if (interest.sirens.has(siren)) {
    const closed = isActive ? null : dayOf(record['date_fermeture'], interest);
    const accounts = turnovers.map(
      (turnover): Finding => ({ ...about, kind: 'turnover', turnover, date: null }),
    );
    return closed ? [...accounts, { ...about, kind: 'closure', date: closed, notice: null }] : accounts;
  }
  const head = fieldsOf(record['siege']);
  const code = foldDistrict(textOf(head['commune'] ?? record['commune']).padStart(5, '0'));
  const town = interest.communes.has(code) && frenchCommunes().byCode.get(code);
  const name = textOf(record['nom_raison_sociale']).slice(0, 200);
  // The second field exists until 1 January 2027.
  const codes = [record['activite_principale'], record['activite_principale_naf25']].flatMap(
    (value) => readActivity(textOf(value)) ?? [],
  );
  const [activity = ''] = codes;
  const size = sizeOfBand(textOf(record['tranche_effectif_salarie']).padStart(2, '0'));
  const date = dayOf(record['date_creation'], interest);
  const isMasked =
    /^(\[(NON-DIFFUSIBLE|ND)\])?$/i.test(name) || head['statut_diffusion_etablissement'] === 'P';
  const isWanted = meetsCriteria(codes, { size, date }, interest.criteria);
  if (!isActive || !town || isMasked || !isWanted || parseSiren(siren) === null) return [];
  const commune = { name: town.name, code };
  return [{ ...about, kind: 'company', name, commune, activity, size, date, turnover: turnovers[0] ?? null }];
};

const readAccounts: RecordReader = (record, interest) => {
  const siren = sirenOf(record['siren']);
  if (siren === null) return null;
  // Consolidated accounts (K) are a group's, and would count its subsidiaries twice.
  if (!interest.sirens.has(siren) || record['type_bilan'] === 'K') return [];
  const date = dayOf(record['date_cloture_exercice'], interest);
  const amount = textOf(record['chiffre_d_affaires']);
  const cents = centsOf(amount);
  if (!('date_cloture_exercice' in record) || !/^-?[\d\s.,]*$/.test(amount)) return null;
  const isPublic = textOf(record['confidentiality']).toLowerCase() === 'public';
  if (date === null || cents === null || (cents === '0' && !isPublic)) return [];
  const year = Number(date.slice(0, 4));
  return isRecent(year, interest)
    ? [{ kind: 'turnover', siren, service: 'ratios', turnover: { year, cents }, date }]
    : [];
};

/** A notice's id is its bulletin's letter, its issue and its number. */
function previousNotice(value: unknown): string | null {
  const { nomPublication, numeroParution, numeroAnnonce } = fieldsOf(value);
  const id = `${textOf(nomPublication).slice(-1)}${textOf(numeroParution)}${textOf(numeroAnnonce)}`;
  return noticeId.test(id) ? id : null;
}

const noticeId = /^[A-Z]\d{2,20}$/;

interface NoticeText {
  /** What it says, without its parties. */
  readonly words: string;
  readonly isReversal: boolean;
  /** Filed with the strikings-off or the insolvencies, but nothing to report. */
  readonly isIgnored: boolean;
}

function noticeText(record: Fields): NoticeText {
  const { famille, nature, complementJugement } = fieldsOf(record['jugement']);
  const family = textOf(famille);
  const comment = textOf(fieldsOf(record['radiationaurcs'])['commentaire']);
  const judgment = judgmentWords(family, textOf(nature), textOf(complementJugement));
  const isStrikingOff = record['familleavis'] === 'radiation';
  return {
    words: (isStrikingOff ? comment : judgment).slice(0, 200),
    isReversal: record['typeavis'] === 'annulation' || isWithdrawal(comment, family),
    isIgnored: isStrikingOff ? isMove(comment) : isIgnoredFamily(family) || judgmentKind(judgment) === null,
  };
}

const readNotice: RecordReader = (record, interest) => {
  const notice = textOf(record['id']);
  if (!noticeId.test(notice)) return null;
  const numbers = [record['registre']].flat().join().replace(/\s/g, '').match(/\d{9}/g) ?? [];
  const sirens = [...new Set(numbers)].filter((siren) => interest.sirens.has(siren));
  if (sirens.length === 0) return [];
  const published = dayOf(record['dateparution'], interest);
  if (published === null) return [];
  const { familleavis: family, typeavis: type } = record;
  const { words, isReversal, isIgnored } = noticeText(record);
  const quoted = words === '' ? {} : { words };
  const cancels =
    isReversal || type === 'rectificatif' ? previousNotice(record['parutionavisprecedent']) : null;
  const judged = dayOf(fieldsOf(record['jugement'])['date'], interest) ?? published;
  return sirens.flatMap((siren) => {
    const about = { siren, service: 'bodacc', notice, date: published } as const;
    const findings: Finding[] =
      cancels && cancels !== notice ? [{ ...about, kind: 'cancellation', cancels, ...quoted }] : [];
    if (isReversal) return findings;
    // This also withdraws what an earlier reading of the notice proposed.
    if (isIgnored) return [...findings, { ...about, kind: 'cancellation', cancels: notice, ...quoted }];
    if (family === 'radiation') findings.push({ ...about, kind: 'closure', ...quoted });
    if (family === 'collective' && isRecent(Number(judged.slice(0, 4)), interest))
      findings.push({ ...about, kind: 'insolvency', date: judged, judgment: words });
    return findings;
  });
};

export const recordReaders: Readonly<Record<Service, RecordReader>> = {
  companies: readUnit,
  ratios: readAccounts,
  bodacc: readNotice,
};

/** The service whose fields a file's record has. */
export function serviceOf(record: Fields): Service | null {
  const has = (...names: string[]): boolean => names.every((name) => name in record);
  if (has('siren', 'date_cloture_exercice', 'chiffre_d_affaires')) return 'ratios';
  if (has('id', 'registre', 'familleavis', 'typeavis', 'dateparution')) return 'bodacc';
  const isUnit = has(
    'siren',
    'nom_raison_sociale',
    'statut_diffusion',
    'nature_juridique',
    'activite_principale',
  );
  return isUnit && (has('siege') || has('commune')) ? 'companies' : null;
}
