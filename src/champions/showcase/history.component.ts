import type { Said } from '#kit/base/i18n.ts';
import type { HistorySource } from '#register/parts.tsx';
import { cohortsOfActor } from '../cohorts/queries.ts';
import { addressWith } from './rules.ts';

const selected: Said = { fr: 'Sélection parmi les champions', en: 'Selected as a champion' };

/** For an organisation's history: the published cohorts that it belongs to. */
export const championHistory: HistorySource = async ({ ctx, lang }, { slug }) =>
  (await cohortsOfActor(ctx, slug)).map((cohort) => ({
    kind: 'application',
    when: cohort.publishedAt,
    label: selected[lang],
    title: cohort.title[lang],
    path: addressWith('/champions', cohort.slug),
  }));
