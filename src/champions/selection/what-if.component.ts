// The fields of a what-if: other thresholds and places for the same rule set. A blank field keeps the rule.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { metricOf } from '../metrics/catalogue.rules.ts';
import { criterionText } from '../rule-sets/messages.ts';
import {
  type Criteria,
  type Criterion,
  everyCriterion,
  placesMax,
  type TrackRules,
} from '../rule-sets/rule-set.rules.ts';
import { parseThreshold } from '../rule-sets/threshold.rules.ts';
import { selectionWords } from './messages.ts';

/** The sources that disagree on a threshold. */
export function conflictingSources(criteria: Criteria): string[] {
  const readings = everyCriterion(criteria).flatMap(({ thresholds }) => (thresholds?.[1] ? thresholds : []));
  return [...new Set(readings.map((one) => one.source))];
}

function thresholdFields(
  criteria: readonly Criterion[],
  part: string,
  lang: Lang,
): FormField<readonly Criterion[]> {
  return ask.each(criteria, (criterion, index) => {
    const name = `seuil-${part}-${index + 1}`;
    return ask
      .text(criterionText(criterion, lang))
      .resolve((text) => parseThreshold(name, text, metricOf(criterion.fact).unit, lang))
      .map((value): Criterion => ({ ...criterion, thresholds: [{ value, source: '' }] }))
      .named(name)
      .ifBlank(criterion)
      .askedIf(!criterion.test);
  });
}

function trackFields(track: TrackRules, lang: Lang): FormField<TrackRules> {
  const w = inLang(selectionWords, lang);
  const { id, title, ranking } = track;
  const fields = {
    criteria: thresholdFields(track.criteria, id, lang),
    places: ask
      .integer(w.places + w.colon + (ranking?.places ?? w.unknown), { min: 1, max: placesMax })
      .named(`places-${id}`)
      .ifBlank(ranking?.places ?? null)
      .askedIf(ranking !== undefined),
  };
  return ask.group(ask.section(title, fields, { kind: 'group' })).map(({ criteria, places }) => ({
    ...track,
    criteria,
    ...(ranking && { ranking: { ...ranking, places } }),
  }));
}

/** Where `source` gives a criterion's threshold, only that one is kept. */
function accordingTo(source: string | null, criteria: readonly Criterion[]): Criterion[] {
  return criteria.map((one) => {
    const reading = one.thresholds?.find((threshold) => threshold.source === source);
    return reading ? { ...one, thresholds: [reading] } : one;
  });
}

/** `source` numbers one of `conflictingSources`, whose thresholds then apply. */
export function whatIfFields(criteria: Criteria, lang: Lang): FormField<Criteria> {
  const w = selectionWords;
  const sources = conflictingSources(criteria);
  const eligibility = thresholdFields(criteria.eligibility, 'eligibilite', lang);
  return ask
    .group({
      source: ask
        .one(w.accordingTo, sources, (label) => ({ value: `${sources.indexOf(label) + 1}`, label }), {
          prompt: w.keep,
        })
        .ifBlank(null)
        .askedIf(sources.length > 0),
      ...ask.section(w.eligibility, { eligibility }, { kind: 'group' }),
      tracks: ask.each(criteria.tracks, (track) => trackFields(track, lang)),
    })
    .map(({ source, eligibility, tracks }) => ({
      eligibility: accordingTo(source, eligibility),
      tracks: tracks.map((track) => ({ ...track, criteria: accordingTo(source, track.criteria) })),
    }));
}
