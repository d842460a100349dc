// A list often writes worse what the directory already has. Such a value must not take the better one's place.

import { isVaguerDate } from '#kit/dates/partial-date.ts';
import { websiteKey } from '#register/actors/actors/domains.rules.ts';
import { coreKeys, hasMixedCase, leadingPart } from '#register/actors/actors/identity-names.rules.ts';
import { type Standing, shownContent, shownValue } from '#register/actors/actors/values.rules.ts';
import type { FieldValue } from '#register/actors/model/actor-fields.rules.ts';
import { nameKey } from '#sirene/public.ts';
import type { GivenValue } from '../read-row.rules.ts';

/** What to store of a row's values, given those of the organisation that it is about and those of the rows `above`. */
export function withBetterKept(
  values: readonly GivenValue[],
  stored: Standing,
  sourceKey: string,
  above: readonly FieldValue[],
): readonly GivenValue[] {
  if (stored.values.length + above.length === 0) return values;
  return values.flatMap((value): GivenValue[] => {
    const { field, content } = value;
    const isDate = field === 'active_from' || field === 'active_until';
    if (typeof content !== 'string' || !(isDate || field === 'name' || field === 'website')) return [value];
    const known = field === 'name' ? stored.values : [...stored.values, ...above];
    const rivals = known.filter((one) => one.field === field);
    const shown = shownContent(shownValue(rivals, stored.choices.get(field) ?? null));
    const isOwn = rivals.some((one) => one.content === shown && one.sourceKey === sourceKey);
    if (isDate) return typeof shown === 'string' && isVaguerDate(content, shown, isOwn) ? [] : [value];
    const isRepeated = rivals.some((one) => one.content === content && one.sourceKey === sourceKey);
    if (typeof shown !== 'string' || shown === content || isRepeated) return [value];
    if (field === 'website') return websiteToStore(content, shown);
    const { own = [], merged = [] } = Object.groupBy(stored.values, (one) =>
      one.mergedFrom ? 'merged' : 'own',
    );
    // The team chose between the two names when it merged them.
    if (!isWorseName(content, shown) && !isOtherName(content, shown, values, own))
      return isOtherName(content, shown, values, merged) ? [] : [value];
    // The source still names the organisation, which stays listed if its first import is undone.
    const kept = { field, content: shown };
    const isKnown = [shown, ...otherNames(stored.values)].map(nameKey).includes(nameKey(content));
    return isKnown ? [kept] : [kept, { field: 'other_names', content }];
  });
}

function otherNames(values: readonly { readonly field: string; readonly content: unknown }[]): string[] {
  return values.flatMap(({ field, content }) =>
    field === 'other_names' && typeof content === 'string' ? content : [],
  );
}

/** The same name in capitals or in small letters, or followed by a slogan or a legal form. */
function isWorseName(name: string, shown: string): boolean {
  const [key, shownKey] = [nameKey(name), nameKey(shown)];
  if (key !== shownKey && nameKey(leadingPart(name)) === shownKey) return true;
  if (key === shownKey && name.startsWith(`${shown} `)) return true;
  const isAlike = key === shownKey || coreKeys(name).includes(shownKey) || coreKeys(shown).includes(key);
  return (
    isAlike &&
    !hasMixedCase(name) &&
    (hasMixedCase(shown) || (name === name.toUpperCase() && key === shownKey))
  );
}

/** A list that still has a former name does not bring it back, unless it gives the present one as former. */
function isOtherName(
  name: string,
  shown: string,
  values: readonly GivenValue[],
  stored: readonly FieldValue[],
): boolean {
  const [key, shownKey] = [nameKey(name), nameKey(shown)];
  if (key === shownKey || otherNames(values).map(nameKey).includes(shownKey)) return false;
  return otherNames(stored).map(nameKey).includes(key);
}

/** Another spelling of the shown address confirms it, so that it stays if its first import is undone. */
function websiteToStore(website: string, shown: string): GivenValue[] {
  if (isRespelled(website, shown)) return [{ field: 'website', content: shown }];
  return isWorseWebsite(website, shown) ? [] : [{ field: 'website', content: website }];
}

function addressParts(address: string): { page: string; query: string[] } {
  const [page = '', ...query] = address.replace(/^https?:\/\/(?:www\d?\.)?|#.*/gi, '').split(/[?&]/);
  return { page: page.replace(/\/$/, ''), query };
}

/** The same page but for `www.`, a final slash, added parameters or the loss of HTTPS. */
function isRespelled(website: string, shown: string): boolean {
  const [given, held] = [addressParts(website), addressParts(shown)];
  if (given.page !== held.page || !held.query.every((one) => given.query.includes(one))) return false;
  const gainsHttps = website.startsWith('https:') && shown.startsWith('http:');
  return !gainsHttps || given.query.length > held.query.length;
}

/** A platform's page in place of its own site, or the same site without HTTPS. */
function isWorseWebsite(website: string, shown: string): boolean {
  const [key, shownKey] = [websiteKey(website), websiteKey(shown)];
  if (key === null) return shownKey !== null;
  return key === shownKey && website.startsWith('http:') && shown.startsWith('https:');
}
