import type { ExpertTie } from '#jury/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { identifierDigits } from '#kit/base/siren.ts';
import { standardDate } from '#kit/dates/parse-date.ts';
import type { Fault } from '#kit/http/form.ts';
import { placeOf } from '#register/public.ts';
import { isSiren } from '#sirene/public.ts';
import { type Expertise, tickedExpertises } from '../../model/expertises.rules.ts';

/** What an expert says of themselves, as the form gives it. */
export interface ProfileDraft {
  readonly organisation: string;
  readonly siren: string | null;
  readonly territories: readonly string[];
  readonly expertises: readonly Expertise[];
  readonly ties: readonly ExpertTie[];
}

export const tieFields = { past_mandate: 'mandates', funder: 'funders', other: 'others' } as const;
const tieKinds = Object.keys(tieFields) as readonly ExpertTie['kind'][];

/** Reads the profile form: every fault at once, each at its field. */
export function readProfile(
  values: Readonly<Record<string, string>>,
  lang: Lang,
): Result<ProfileDraft, Fault> {
  const text = (name: string) => values[name]?.trim() ?? '';
  const [siren, places] = [readSirens(text('siren')), readPlaces(text('territories'))];
  const ties = tieKinds.map((kind) => ({ kind, read: readTies(kind, text(tieFields[kind]), lang) }));
  const faults: Fault[] = [];
  if (text('organisation') === '') faults.push({ field: 'organisation', code: 'ORGANISATION_REQUIRED' });
  if (text('organisation').length > 200) faults.push({ field: 'organisation', code: 'TOO_LONG' });
  if (!siren.ok || siren.value.length > 1) faults.push({ field: 'siren', code: 'SIREN_INVALID' });
  if (!places.ok) faults.push({ field: 'territories', code: 'TERRITORY_UNKNOWN' });
  for (const { kind, read } of ties)
    if (!read.ok) faults.push({ field: tieFields[kind], code: 'TIE_INVALID' });
  if (faults.length > 0 || !siren.ok || !places.ok) return refuse(...faults);
  return ok({
    organisation: text('organisation'),
    siren: siren.value[0] ?? null,
    territories: places.value,
    expertises: tickedExpertises(values),
    ties: ties.flatMap(({ read }) => (read.ok ? read.value : [])),
  });
}

/** A profile as its form would have typed it. */
export function typedProfile(profile: Omit<ProfileDraft, 'expertises'> & { expertises: readonly string[] }) {
  const typed: Record<string, string> = {
    organisation: profile.organisation,
    siren: profile.siren ?? '',
    territories: profile.territories.join(', '),
  };
  for (const kind of tieKinds)
    typed[tieFields[kind]] = profile.ties
      .filter((tie) => tie.kind === kind)
      .map((tie) => [tie.name, tie.siren ?? '', tie.until ?? ''].join(' ; ').replace(/( ; )+$/, ''))
      .join('\n');
  for (const key of profile.expertises) typed[`expertise-${key}`] = 'yes';
  return typed;
}

/** Several SIREN, each with its control key, between commas or on their lines; spaces inside are those people write. */
export function readSirens(text: string): Result<string[], 'SIREN_INVALID'> {
  const list = text.split(/[,;\n]/).map(identifierDigits);
  const given = list.filter((one) => one !== '');
  return given.every(isSiren) ? ok([...new Set(given)]) : refuse('SIREN_INVALID');
}

/** Several INSEE codes of places that exist today. */
export function readPlaces(text: string): Result<string[], 'TERRITORY_UNKNOWN'> {
  const given = text.split(/[\s,;]+/).filter((one) => one !== '');
  const codes = given.flatMap((one) => placeOf(one.toUpperCase())?.code ?? []);
  return codes.length === given.length ? ok([...new Set(codes)]) : refuse('TERRITORY_UNKNOWN');
}

/** One tie a line: « name ; SIREN ; end », the last two left out where they are not known. */
function readTies(kind: ExpertTie['kind'], text: string, lang: Lang): Result<ExpertTie[], 'TIE_INVALID'> {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  const ties = lines.map((line): ExpertTie | null => {
    const [name = '', siren = '', until = '', ...more] = line.split(';').map((part) => part.trim());
    const digits = identifierDigits(siren);
    const isWhole = name !== '' && name.length <= 200 && more.length === 0;
    const end = /^(\d{4}(-\d{2}(-\d{2})?)?)?$/.test(until) ? until : standardDate(until, lang);
    if (!isWhole || (digits !== '' && !isSiren(digits)) || end === null) return null;
    return { kind, name, siren: digits || null, until: end || null };
  });
  const read = ties.filter((tie) => tie !== null);
  return read.length === ties.length ? ok(read) : refuse('TIE_INVALID');
}

/** The version of the promise that experts make today (`experts.messages.ts`): another text is another number, and is asked again. */
export const promiseVersion = 1;
