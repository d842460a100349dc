import { z } from 'zod';
import type { Result } from '#kit/base/result.ts';
import { isSiren } from '#kit/base/siren.ts';
import { firstIssueOnly } from '#kit/formats/bounded-json.ts';
import { foldDistrict } from '../core/districts.rules.ts';
import { foldName } from '../core/fold-name.rules.ts';
import { joiningWords, legalForms } from '../matching/name-form.rules.ts';
import { hostLabel, ownHost } from '../matching/website-host.rules.ts';

/** One question to the online register. */
export interface OnlineQuestion {
  /** Words, or nine or fourteen digits. */
  readonly q: string;
  /** Narrows words to a place: never sent with digits, because the register then ignores it without saying so. */
  readonly filter: { readonly name: 'epci' | 'departement' | 'code_commune'; readonly value: string } | null;
  /** From 1. */
  readonly page: number;
}

/** The register’s own ceilings: 25 a page, and nothing beyond the ten thousandth. */
export const perPage = 25;
const reachMax = 10_000;
const questionsMax = 8;
const lettersMin = 3;

/** Why a question is never sent. */
export type QuestionFault = 'TOO_SHORT' | 'TOO_FAR';

/** The address of a question under this base, or why it is not to be asked. */
export function questionAddress(
  base: string,
  { q, filter, page }: OnlineQuestion,
): { readonly ok: true; readonly url: URL } | { readonly ok: false; readonly fault: QuestionFault } {
  if (page < 1 || page * perPage > reachMax) return { ok: false, fault: 'TOO_FAR' };
  const asked = q.trim();
  const number = isNumber(asked);
  const filtered = number ? null : filter;
  if (asked.length < lettersMin && filtered === null) return { ok: false, fault: 'TOO_SHORT' };
  const url = new URL('search', base.endsWith('/') ? base : `${base}/`);
  if (asked !== '') url.searchParams.set('q', number ? asked.replace(/\s/g, '') : asked);
  if (filtered !== null) url.searchParams.set(filtered.name, filtered.value);
  url.searchParams.set('page', String(page));
  url.searchParams.set('per_page', String(perPage));
  return { ok: true, url };
}

function isNumber(text: string): boolean {
  return /^(?:\d{9}|\d{14})$/.test(text.replace(/\s/g, ''));
}

/**
 * What to ask so as to find somebody by a name (register.md § 7.2: no typing error is forgiven there, and a big body outranks the
 * right one): the name as it is, without its legal form, in one piece or its pieces, its initials, and what its website is
 * called; first at the place, then anywhere. Eight questions at most, the likeliest first, none twice.
 */
export function onlineQuestions(
  name: string,
  website: string,
  filter: OnlineQuestion['filter'],
): readonly OnlineQuestion[] {
  const trimmed = name.trim();
  if (isNumber(trimmed)) return [{ q: trimmed, filter: null, page: 1 }];
  const words = ownWords(trimmed);
  const host = ownHost(website);
  const texts = [
    trimmed,
    words.join(' '),
    glued(words),
    split(trimmed),
    initials(words),
    host ? hostLabel(host) : '',
  ];
  const seen = new Set<string>();
  const wanted: string[] = [];
  for (const text of texts) {
    const folded = foldName(text);
    if (folded.length < lettersMin || seen.has(folded)) continue;
    seen.add(folded);
    wanted.push(text);
  }
  const here = filter === null ? [] : wanted.map((q) => ({ q, filter, page: 1 }));
  return [...here, ...wanted.map((q) => ({ q, filter: null, page: 1 }))].slice(0, questionsMax);
}

/** Its words as they are written, without legal forms: those of our own comparisons are not what the register holds. */
function ownWords(name: string): readonly string[] {
  const all = foldName(name).split(' ').filter(Boolean);
  const own = all.filter((word) => !legalForms.has(word));
  return own.length > 0 ? own : all;
}

/** « Fit Lab »: « fitlab ». A long name in one piece is nobody’s way of writing it. */
function glued(words: readonly string[]): string {
  const whole = words.join('');
  return words.length > 1 && whole.length <= 16 ? whole : '';
}

/** « FitLab », « Fit-Lab », « Fit2Lab »: the pieces that its capitals, dashes and digits show. */
function split(name: string): string {
  return name.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2').replace(/(\p{L})(?=\d)|(\d)(?=\p{L})|[-_.]/gu, '$1$2 ');
}

function initials(words: readonly string[]): string {
  const named = words.filter((word) => !joiningWords.has(word));
  return named.length >= 3 ? named.map((word) => word[0]).join('') : '';
}

/** A legal unit as the online register tells it, what is masked or not known being null. Nobody’s name is in it. */
export interface OnlineUnit {
  readonly siren: string;
  readonly legalName: string | null;
  readonly acronym: string | null;
  /** Trade name and signs of the head office and of the establishments that met the question, each once. */
  readonly names: readonly string[];
  readonly legalForm: string;
  readonly naf: string | null;
  readonly state: 'active' | 'ceased' | null;
  readonly diffusion: 'full' | 'partial';
  /** Of the head office. */
  readonly postcode: string | null;
  readonly commune: string | null;
  readonly communeCode: string | null;
}

export interface OnlineAnswer {
  readonly units: readonly OnlineUnit[];
  /** How many the register says it has, 10,000 at most. */
  readonly total: number;
}

/** An answer to keep, with the fingerprint of its question. */
export interface HeardAnswer {
  readonly question: string;
  readonly answer: OnlineAnswer;
}

const text = z.string().nullish();
const establishment = z.object({
  nom_commercial: text,
  liste_enseignes: z.array(z.string()).nullish(),
  code_postal: text,
  commune: text,
  libelle_commune: text,
  statut_diffusion_etablissement: text,
});

/**
 * What is read of an answer of `/search` (API recherche-entreprises, open-api.yml, July 2026). Every other field is dropped
 * here, those that name directors and elected officials first of all; `nom_complet` is never compared, being built.
 */
const answer = z.object({
  results: z.array(
    z.object({
      siren: z.string().regex(/^\d{9}$/),
      nom_raison_sociale: text,
      sigle: text,
      nature_juridique: text,
      activite_principale: text,
      etat_administratif: text,
      statut_diffusion: text,
      siege: establishment.nullish(),
      matching_etablissements: z.array(establishment).nullish(),
    }),
  ),
  total_results: z.number().int().nonnegative(),
});
type OnlineAnswerResult = z.infer<typeof answer>['results'][number];
type Place = z.infer<typeof establishment>;

/** Reads an answer; null when it is none. Natural persons, and what may be one, are left at the door. */
export function readOnlineAnswer(body: unknown): OnlineAnswer | null {
  const read = answer.safeParse(body, firstIssueOnly);
  if (!read.success) return null;
  const units = read.data.results.map(unitOf).filter((unit) => unit !== null);
  return { units, total: read.data.total_results };
}

function unitOf(row: OnlineAnswerResult): OnlineUnit | null {
  const legalForm = row.nature_juridique ?? null;
  if (legalForm === null || legalForm === '1000' || !isSiren(row.siren)) return null;
  // A status that is not said is read as partial: what should not have been shown cannot be taken back.
  const diffusion = row.statut_diffusion === 'O' ? 'full' : 'partial';
  const head = row.siege ?? null;
  const shown = diffusion === 'full' && head?.statut_diffusion_etablissement !== 'P';
  const places = [head, ...(row.matching_etablissements ?? [])].filter((one) => one !== null);
  return {
    siren: row.siren,
    legalName: told(row.nom_raison_sociale),
    acronym: diffusion === 'full' ? told(row.sigle) : null,
    names: [...new Set(places.flatMap(namesOf))],
    legalForm,
    naf: told(row.activite_principale),
    state: row.etat_administratif === 'A' ? 'active' : row.etat_administratif === 'C' ? 'ceased' : null,
    diffusion,
    postcode: shown ? told(head?.code_postal) : null,
    commune: told(head?.libelle_commune),
    communeCode: foldDistrict(told(head?.commune)),
  };
}

function namesOf(place: Place): string[] {
  return [place.nom_commercial, ...(place.liste_enseignes ?? [])].map(told).filter((name) => name !== null);
}

/** « [NON-DIFFUSIBLE] » is masked: never a name, never a place. */
function told(value: string | null | undefined): string | null {
  const trimmed = value?.trim() ?? '';
  return trimmed === '' || /^\[(?:NON-DIFFUSIBLE|ND)\]$/i.test(trimmed) ? null : trimmed;
}

/**
 * `OFFLINE`: the instance does not call outside, and no answer is kept here. `BUSY`: the register asks for more patience than a person has.
 * `UNREACHABLE`: no answer, or failures, several times. `NOT_UNDERSTOOD`: an answer that is not of its contract.
 */
export type OnlineRefusal = 'OFFLINE' | 'BUSY' | 'UNREACHABLE' | 'NOT_UNDERSTOOD' | QuestionFault;

/** One page of a service's records, as they came. The caller keeps only what it may store. */
export interface RecordPage {
  readonly records: readonly unknown[];
  /** On all the pages. API recherche-entreprises only estimates it. */
  readonly total: number;
}

const recordPage = z.object({
  results: z.array(z.unknown()),
  total_results: z.number().int().nonnegative().optional(),
  total_count: z.number().int().nonnegative().optional(),
});

/** A reply of API recherche-entreprises or of an Opendatasoft dataset; null for anything else. */
export function readRecordPage(body: unknown): RecordPage | null {
  const page = recordPage.safeParse(body, firstIssueOnly).data;
  const total = page?.total_results ?? page?.total_count;
  return page && total !== undefined ? { records: page.results, total } : null;
}

/** `REJECTED`: the service does not accept a parameter, such as a code of activity. */
export type RecordRefusal = OnlineRefusal | 'REJECTED';

export interface RecordService {
  readonly host: string;
  records(parameters: Readonly<Record<string, string>>): Promise<Result<RecordPage, RecordRefusal>>;
  /** In milliseconds. */
  pauseLeft(): number;
}

/** The online register of legal units, as little of it as is needed. */
export interface OnlineRegister {
  /** Whom it asks: the name of a machine, to be told to people before anything goes there. */
  readonly host: string;
  /** Its own search, and the datasets that the operator allows with it. */
  readonly services: Readonly<Record<'companies' | 'ratios' | 'bodacc', RecordService | null>>;
  ask(question: OnlineQuestion): Promise<Result<OnlineAnswer, OnlineRefusal>>;
  /** For how many milliseconds more it wants not to be asked; 0 when it may be. */
  pauseLeft(): number;
}
