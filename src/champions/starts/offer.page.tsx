// On the page of findings: the first companies of a ready ranking, named as champions in one action.
import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { hasArea } from '#kit/context/areas.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { FindingsOffer } from '#register/parts.tsx';
import { findingsPath } from '#register/public.ts';
import { publishCohort } from '../cohorts/actions.ts';
import { readChecks } from '../cohorts/checks.queries.ts';
import { confidentialPlaces } from '../cohorts/confidential-places.rules.ts';
import { latestOwnCohort } from '../cohorts/latest.queries.ts';
import { cohortWords } from '../cohorts/messages.ts';
import type { Owner } from '../core/cohort.rules.ts';
import { ownerOf } from '../core/layout.page.tsx';
import { refusals } from '../core/messages.ts';
import { publicationPath, rankingPath } from '../core/paths.rules.ts';
import { knownText } from '../metrics/messages.ts';
import { runFor } from '../selection/queries.ts';
import { type Run, withVerdict } from '../selection/run.rules.ts';
import { startFromRanking } from './actions.ts';
import { startWords } from './messages.ts';
import { rankingPreviews } from './queries.ts';
import { type RankingPreview, usualPlaces } from './rules.ts';

/** The first ranking that leaves companies out, until the territory has champions. */
async function proposedRanking(visit: Visit): Promise<RankingPreview | undefined> {
  const { ctx } = visit;
  if (!hasArea(ctx, 'champions') || (await latestOwnCohort(ctx))) return undefined;
  const all = await rankingPreviews(ctx, ownerOf(visit), civilDay(ctx.now()), []);
  return all.find(({ known, eligible }) => known >= usualPlaces && eligible > usualPlaces);
}

function namesOf(ranking: RankingPreview | undefined): string {
  return ranking?.first.map(({ name }) => name).join(' · ') ?? '';
}

/** A tie, a confidential figure, or a company that may have closed or be listed twice. */
async function needsCheck({ ctx, lang }: Visit, owner: Owner, run: Run): Promise<boolean> {
  const ids = withVerdict(run, 'in').map(({ company }) => company.id);
  const checks = [...(await readChecks(ctx, owner, ids, lang)).values()].flat();
  const isDoubtful = checks.some(({ kind }) => ['saidEnded', 'duplicate', 'notLocal'].includes(kind));
  return isDoubtful || ids.length < usualPlaces || confidentialPlaces(run).size > 0;
}

const form = fieldForm({
  load: (visit: Visit) => hiddenField(visit, 'names'),
  form: ({ lang }, names) => ({
    path: findingsPath,
    hidden: { act: 'champions', names },
    button: startWords.accept[lang],
  }),
  mails: { to: cohortWords.selectedContacts },
  act: async (visit, names, sent) => {
    const owner = ownerOf(visit);
    const ranking = await proposedRanking(visit);
    if (!ranking || namesOf(ranking) !== names) return refuse('RESULT_CHANGED' as const);
    const begun = await startFromRanking(visit.ctx, owner, {
      ...sent,
      values: { ranking, places: usualPlaces },
    });
    if (!begun.ok) return begun;
    const ruleSet = begun.value;
    const run = await runFor(visit, ruleSet);
    if (await needsCheck(visit, owner, run)) return ok(publicationPath(ruleSet));
    const publication = { ...sent, key: `${sent.key} publish`, values: { title: ruleSet.content.title } };
    const done = await publishCohort(visit.ctx, { ruleSet, run }, publication);
    return ok(done.ok ? findingsPath : publicationPath(ruleSet));
  },
  refusals,
  next: (path: string) => path,
  back: () => findingsPath,
});

export const championsOffer: FindingsOffer = {
  act: 'champions',
  isNextJob: true,
  postOn: form.postOn,
  draw: async (visit) => {
    const { lang, href } = visit;
    const w = inLang(startWords, lang);
    const ranking = await proposedRanking(visit);
    if (!ranking) return null;
    const { title, by, known, eligible, first } = ranking;
    return (
      <>
        <h3>{w.proposed}</h3>
        <p>{`${title[lang]}, ${w.coverage(known, eligible)}.`}</p>
        <ol>
          {first.map(({ name, measure }) => (
            <li key={name}>
              <bdi>{name}</bdi>
              {(measure.value !== null || measure.range) && ` (${knownText(by, measure, lang)})`}
            </li>
          ))}
        </ol>
        <form.Form
          visit={visit}
          thing={namesOf(ranking)}
          beside={<a href={href(rankingPath('territory'))}>{w.otherRanking}</a>}
        />
      </>
    );
  },
};
