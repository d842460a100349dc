// A list often writes worse what the directory already has. Such a value must not take the better one's place.
import { websiteKey } from '../../actors/domains.rules.ts';
import { coreKeys, hasMixedCase, leadingPart, nameKey } from '../../actors/identity-names.rules.ts';
import { type Standing, shownContent, shownValue } from '../../actors/values.rules.ts';
import type { GivenValue } from '../read-row.rules.ts';

/** What to store of a row's values, given those of the organisation that it is about. */
export function withBetterKept(
  values: readonly GivenValue[],
  stored: Standing,
  sourceKey: string,
): readonly GivenValue[] {
  if (stored.values.length === 0) return values;
  return values.flatMap((value): GivenValue[] => {
    const { field, content } = value;
    if (typeof content !== 'string' || (field !== 'name' && field !== 'website')) return [value];
    const rivals = stored.values.filter((one) => one.field === field);
    const shown = shownContent(shownValue(rivals, stored.choices.get(field) ?? null));
    const isRepeated = rivals.some((one) => one.content === content && one.sourceKey === sourceKey);
    if (typeof shown !== 'string' || shown === content || isRepeated) return [value];
    if (field === 'website') return isWorseWebsite(content, shown) ? [] : [value];
    if (!isWorseName(content, shown) && !isOtherName(content, shown, values, stored)) return [value];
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
function isOtherName(name: string, shown: string, values: readonly GivenValue[], stored: Standing): boolean {
  const [key, shownKey] = [nameKey(name), nameKey(shown)];
  if (key === shownKey || otherNames(values).map(nameKey).includes(shownKey)) return false;
  return otherNames(stored.values.filter((one) => !one.mergedFrom))
    .map(nameKey)
    .includes(key);
}

/** A platform's page in place of its own site, or the same site without HTTPS. */
function isWorseWebsite(website: string, shown: string): boolean {
  const [key, shownKey] = [websiteKey(website), websiteKey(shown)];
  if (key === null) return shownKey !== null;
  return key === shownKey && website.startsWith('http:') && shown.startsWith('https:');
}
