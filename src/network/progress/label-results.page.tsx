// What a label's decision, follow-up page and audit take from its territory's directory.

import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { CountInDirectory, DirectoryFigure, LabelResults } from '#kit/http/label-results.ts';
import type { Visit } from '#kit/http/visit.ts';
import { ChangeSplit, FoldedChangeLines } from '#register/parts.tsx';
import { type Level, levelCoverage } from '#register/public.ts';
import { siteLink } from '../model/member.rules.ts';
import { companiesPath } from '../model/totals.rules.ts';
import { baselineWriter } from './actions.ts';
import { countedDefinition } from './definitions.rules.ts';
import { progressWords } from './messages.ts';
import { measurementOf, progressOf } from './progress.rules.ts';
import { followedLabel, labelDirectory, linesOf, withBaseline } from './queries.ts';
import { ProgressTable } from './table.component.tsx';

async function counter(
  { ctx, site }: Visit,
  slug: string,
  organisationId?: string,
): Promise<CountInDirectory> {
  let followed = await followedLabel(ctx, slug, site);
  if (!followed && organisationId)
    followed = await withBaseline(
      ctx,
      { slug, since: null, targets: [] },
      await labelDirectory(ctx, { slug, organisationId }, site),
    );
  if (!followed?.directory) return () => ({ baseline: null, present: null, isFrozen: false });
  const { name, url, readOn, declared } = followed.directory;
  const address = url === null || URL.canParse(url) ? url : site.publicUrl + url;
  return (code, places) => {
    const { baseline, present, definition, split } = measurementOf(
      followed,
      code,
      civilDay(ctx.now()),
      places,
    );
    const { unit, isCompany } = countedDefinition(code) ?? {};
    const path = isCompany ? companiesPath : '/acteurs';
    const figureOf = (level: Level, day: string, origin: (lang: Lang) => string): DirectoryFigure => {
      const note = (lang: Lang): string =>
        origin(lang) + (unit === 'jobs' && !declared ? ` (${levelCoverage(level, lang)})` : '');
      return {
        value: level.value,
        definition: declared ? null : code,
        perimeter: definition,
        note: { fr: note('fr'), en: note('en') },
        isPartial: level.known !== level.of,
        ...(level === split?.after && { newlyListed: split.parts.listed.change }),
        hasBrackets: level.inBrackets > 0,
        asOf: unit === 'jobs' || declared ? String(level.year ?? day) : day,
        source: { name, url: address && address + path },
      };
    };
    const read = progressWords[declared ? 'spreadsheet' : 'directory'];
    return {
      baseline:
        baseline &&
        figureOf(baseline, baseline.on, (lang) =>
          [
            progressWords[baseline.origin][lang](formatPartialDate(baseline.on, lang)),
            ...baseline.restated.map((reason) => progressWords[reason][lang]),
          ].join(' '),
        ),
      isFrozen: baseline?.origin === 'decision',
      present: present && figureOf(present, readOn, (lang) => read[lang](formatPartialDate(readOn, lang))),
    };
  };
}

async function section(visit: Visit, slug: string, shown: 'all' | 'split'): Promise<VNode | null> {
  const { ctx, site, lang } = visit;
  const w = inLang(progressWords, lang);
  const followed = await followedLabel(ctx, slug, site);
  if (!followed?.directory) return null;
  const today = civilDay(ctx.now());
  const progress = progressOf(followed, today);
  const { url, jobs } = progress;
  const split = jobs.split && (
    <>
      <ChangeSplit visit={visit} split={jobs.split} caption={w.split} />
      <FoldedChangeLines
        visit={visit}
        lines={linesOf(followed, jobs.code, today)}
        hrefOf={(company) => (url === null ? null : siteLink(url, `/acteurs/${company}`, lang))}
      />
    </>
  );
  if (shown === 'split') return split;
  if (progress.indicators.every((one) => one.state === 'unknown')) return null;
  return (
    <section class="stack" aria-labelledby="resultats">
      <h2 id="resultats">{w.title}</h2>
      {Boolean(followed.earlier?.length) && (
        <p>
          {w.thisLabelOnly} <a href={visit.href(`/programme/territoires/${slug}`)}>{w.allLabels}</a>
        </p>
      )}
      <ProgressTable visit={visit} progress={progress} />
      {split}
    </section>
  );
}

export const labelResults: LabelResults<Visit> = {
  counter,
  section,
  baselineWriter: ({ ctx, site }, label) => baselineWriter(ctx, site, label),
};
