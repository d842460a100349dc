import { figureAddress } from '#evidence/parts.tsx';
import { type Commitment, figureWithUnit, mayStandAlone, type Wording } from '#evidence/public.ts';
import { applicationPath, sumAwards } from '#funding/public.ts';
import { addressIn, inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { evidenceSlug, type ThreadFigure } from '#label/public.ts';
import { threadWords } from './messages.ts';
import type { Thread } from './queries.ts';
import type { Item, Step } from './rules.ts';

/** The seven steps in the reader's language: the picture and the table both show these. */
export function stepsOf(thread: Thread, lang: Lang): Step[] {
  const figures = thread.file?.figures ?? publishedFigures(thread, lang);
  return [
    sourceStep(thread, figures, lang),
    figureStep(thread, figures, lang),
    criterionStep(thread, figures, lang),
    voteStep(thread, lang),
    decisionStep(thread, lang),
    commitmentStep(thread, lang),
    eurosStep(thread, lang),
  ];
}

function publishedFigures({ candidature, published }: Thread, lang: Lang): ThreadFigure[] {
  return candidature.call.content.indicators.flatMap((indicator) => {
    const { name, criterion } = indicator;
    const found = published.find((one) => one.indicator.slug === evidenceSlug(indicator));
    // A value whose source page is not recorded is never shown alone.
    if (!found || (found.figures.length < 2 && !found.figures.some(mayStandAlone))) return [];
    const values = found.figures.map((figure) => ({
      text: figureWithUnit(figure, found.indicator, lang),
      perimeter: figure.perimeter[lang],
      asOf: figure.asOf,
      source: figure.source && {
        name: `${figure.source.publisher}, ${figure.source.title[lang]}`,
        url: figure.source.url,
        publisher: figure.source.publisher,
        title: figure.source.title[lang],
      },
    }));
    return [{ name: name[lang], criterion, path: figureAddress(found.indicator), values }];
  });
}

function sourceStep({ territory }: Thread, figures: readonly ThreadFigure[], lang: Lang): Step {
  const w = inLang(threadWords, lang);
  const sources = figures.flatMap(({ values }) => values.flatMap((one) => one.source ?? []));
  const list = addressIn(lang, territory ? scopedPath('territory', territory, '/sources') : '/sources');
  const items = [...new Map(sources.map((one) => [one.name, one])).values()].map((source): Item => {
    const { name, url, publisher = name, title = '' } = source;
    const details = url === null ? [w.noPage] : [];
    return { id: name, title: publisher, value: title, details, href: url ?? list, from: [] };
  });
  return { name: 'source', items, empty: w.noSource };
}

function figureStep({ file, candidature }: Thread, figures: readonly ThreadFigure[], lang: Lang): Step {
  const w = inLang(threadWords, lang);
  const items = figures.map(({ name, path, values }, index): Item => {
    const texts = [...new Set(values.map((one) => one.text))].join(' · ');
    const details = values.map(({ text, perimeter, asOf, source }) =>
      [
        text,
        perimeter,
        asOf ? formatPartialDate(asOf, lang) : w.dateUnknown,
        source?.name ?? w.sourceUnknown,
      ].join(' — '),
    );
    return {
      id: String(index),
      title: name,
      value: values.length > 1 ? w.values(values.length, texts) : texts,
      details,
      href: addressIn(lang, path),
      from: values.flatMap((one) => one.source?.name ?? []),
    };
  });
  const unread = candidature.standing === 'historical' ? w.fileUnknown : w.filePrivate;
  if (!file)
    return {
      name: 'figure',
      items,
      empty: unread,
      ...(items.length > 0 && { note: `${unread} ${w.published}` }),
    };
  return {
    name: 'figure',
    items,
    empty: w.noFigure,
    note: file.version === null ? w.draft : w.filed(file.version),
  };
}

function criterionStep({ candidature, file }: Thread, figures: readonly ThreadFigure[], lang: Lang): Step {
  const items = candidature.call.content.criteria.map(
    ({ key, name, looksAt }, rank): Item => ({
      id: key,
      title: threadWords.criterion[lang](rank + 1),
      value: name[lang],
      details: [looksAt[lang]],
      href: addressIn(lang, `/candidatures/${candidature.slug}#${key}`),
      from: figures.flatMap((one, index) => (one.criterion === key ? String(index) : [])),
      unrecorded: !file,
    }),
  );
  return { name: 'criterion', items, empty: threadWords.noCriterion[lang] };
}

function voteStep({ deliberations }: Thread, lang: Lang): Step {
  const w = inLang(threadWords, lang);
  const items = deliberations.map(
    ({ id, slug, assembly, wording, title, date, outcome, standing }): Item => ({
      id,
      title: `${w[outcome]}${standing === 'rehearsal' ? w.rehearsal : ''}, ${assembly.name}`,
      value: wording[lang],
      details: [title[lang], date === null ? w.dateUnknown : formatPartialDate(date, lang)],
      href: addressIn(lang, `/conseil/deliberations/${slug}`),
      from: 'all',
    }),
  );
  return { name: 'vote', items, empty: w.noVote };
}

function decisionStep({ candidature, decisions }: Thread, lang: Lang): Step {
  const href = addressIn(lang, `/candidatures/${candidature.slug}#history`);
  const items = decisions.map(
    ({ name, date, by, basis }, index): Item => ({
      id: String(index),
      title: name,
      value: `${date}, ${by}`,
      details: [basis],
      href,
      from: 'all',
    }),
  );
  return { name: 'decision', items, empty: threadWords.noDecision[lang] };
}

function worded(wording: Wording, lang: Lang): string {
  return wording[lang] ?? wording.fr;
}

function commitmentHref({ candidature }: Thread, { id, publishedAt }: Commitment, lang: Lang): string {
  return addressIn(
    lang,
    publishedAt ? `/engagements/${id}` : `/candidatures/${candidature.slug}/dossier/engagements`,
  );
}

function commitmentState(
  { votedIds, reservations }: Thread,
  { id, now, publishedAt }: Commitment,
  lang: Lang,
): string {
  const w = inLang(threadWords, lang);
  if (publishedAt === null) return reservations.get(id) ?? w.unpublished;
  if (now.state === 'pledged') return votedIds.includes(id) ? w.voted : w.pledged;
  return w.fulfilled(now.fulfilledAt ? formatPartialDate(now.fulfilledAt, lang) : w.dateUnknown);
}

function commitmentStep(thread: Thread, lang: Lang): Step {
  const w = inLang(threadWords, lang);
  const items = thread.commitments.map(
    (one): Item => ({
      id: one.id,
      title: worded(one.wording, lang),
      value: commitmentState(thread, one, lang),
      details: [one.owner, ...(one.now.due ? [w.due(formatPartialDate(one.now.due, lang))] : [])],
      href: commitmentHref(thread, one, lang),
      from: 'all',
    }),
  );
  return { name: 'commitment', items, empty: w.noCommitment };
}

/** Pledges and payments are never added together, and what is given in kind is not here. */
function eurosStep(thread: Thread, lang: Lang): Step {
  const w = inLang(threadWords, lang);
  const pledges = thread.commitments
    .filter((one) => one.kind === 'cash')
    .map((one): Item => {
      const { amountCents } = one.now;
      const reason = amountCents === null ? one.amountReason?.[lang] : undefined;
      const amount = formatAmount(amountCents, lang);
      const title = thread.reservations.has(one.id) ? amount : w.amountPledged(amount);
      return {
        id: one.id,
        title: amountCents === null ? w.amountUnknown : title,
        value: reason ?? one.owner,
        details: [
          ...(reason ? [one.owner] : []),
          commitmentState(thread, one, lang),
          ...one.events.slice(-1).map((event) => worded(event.words, lang)),
        ],
        href: commitmentHref(thread, one, lang),
        from: [one.id],
      };
    });
  const awards = thread.awards.map((award): Item => {
    const { committed, net, recovered } = sumAwards([award]);
    return {
      id: award.id,
      title: w.paid(formatAmount(net, lang)),
      value: w.awarded(formatAmount(committed, lang), award.title),
      details: [
        award.beneficiary,
        award.call.title[lang],
        formatPartialDate(award.decision.day, lang),
        ...(recovered > 0n ? [w.recovered(formatAmount(recovered, lang))] : []),
      ],
      href: addressIn(lang, applicationPath(award.id)),
      from: 'all',
      unrecorded: true,
    };
  });
  return {
    name: 'euros',
    items: [...awards, ...pledges],
    empty: w.noEuros,
    ...(awards.length > 0 && { note: w.awardsNote(formatAmount(sumAwards(thread.awards).net, lang)) }),
  };
}
