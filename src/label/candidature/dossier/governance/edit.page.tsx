import { inLang } from '#kit/base/i18n.ts';
import { type Result, refuse } from '#kit/base/result.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { WordedRefusal } from '#kit/forms/faults.ts';
import type { Fault, Form } from '#kit/http/form.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { personName } from '#people/public.ts';
import { type Call, listCalls } from '../../../call/calls/queries.ts';
import { judgeDeclared, type Measure, measureKeys } from '../../../model/call-content.rules.ts';
import {
  composed,
  declaredBy,
  type GovernanceContent,
  isDeclared,
  noGovernance,
} from '../../../model/governance.rules.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
import { saveGovernance } from './actions.ts';
import { readGovernance, typedGovernance, typedGroups } from './form.rules.ts';
import { GovernanceAnswers, GovernanceSeats } from './governance.component.tsx';
import { governanceWords } from './messages.ts';
import { findGovernance, type SavedGovernance } from './queries.ts';
import { governanceQuestions } from './questions.component.ts';

type GovernanceRulesProps = {
  readonly visit: Visit;
  readonly slug: string;
  /** The version of the call that the candidature answers. */
  readonly own: Call;
  /** The variant that it asks for, where it said one. */
  readonly aim: string | null;
  readonly calls: readonly Call[];
  readonly content: GovernanceContent;
};

/**
 * What the rules of the call say of a steering body, each with its source and rival values (LBL-16, LBL-17). Another call’s may be asked
 * for: they inform, they do not bind (GRE-20).
 */
export function GovernanceRules({ visit, slug, own, aim, calls, content }: GovernanceRulesProps) {
  const { lang, url } = visit;
  const w = inLang(governanceWords, lang);
  const asked = calls.find((one) => one.slug === url.searchParams.get('regles') && one.slug !== own.slug);
  const call = asked ?? own;
  const { variants, rules } = call.content;
  const variant = variants.find((one) => one.key === (url.searchParams.get('pour') ?? aim)) ?? variants[0];
  const path = `/candidatures/${slug}/dossier/gouvernance`;
  const others = [own, ...calls.filter((one) => one.slug !== own.slug)].flatMap((one) =>
    one.content.rules.length === 0 ? [] : one.content.variants.map((each) => ({ call: one, variant: each })),
  );
  return (
    <section aria-labelledby="rules-said">
      <h2 id="rules-said">
        {w.rulesOf([call.name[lang], variant?.name[lang]].filter((one) => one !== undefined).join(', '))}
      </h2>
      {asked && <p>{w.asInformation}</p>}
      {rules.length === 0 ? (
        <p>{w.noRule}</p>
      ) : (
        <GovernanceAnswers
          visit={visit}
          answers={judgeDeclared(rules, variant?.key ?? '', declaredBy(content))}
        />
      )}
      <nav class="no-print" aria-label={w.otherRules}>
        <p>{w.otherRules}</p>
        <ul>
          {others.map((one) => (
            <li key={`${one.call.slug} ${one.variant.key}`}>
              <a href={visit.href(`${path}?regles=${one.call.slug}&pour=${one.variant.key}`)}>
                {one.call.name[lang]}, {one.variant.name[lang]}
              </a>
            </li>
          ))}
        </ul>
      </nav>
    </section>
  );
}

interface Composition {
  readonly candidature: Candidature;
  readonly saved: SavedGovernance | null;
  /** What the rules of the call ask beside the seats. */
  readonly means: readonly Measure[];
  /** How many groups of seats are saved, or were just typed. */
  readonly groups: number;
}

async function load(visit: Visit): Promise<Composition> {
  const candidature = await ownDossier(visit);
  const saved = await findGovernance(visit.ctx, candidature.id);
  const typed = visit.request.method === 'POST' ? typedGroups(await visit.form()) : 0;
  const groups = Math.max(typed, saved?.content.seats.length ?? 0);
  return { candidature, saved, groups, means: await meansAsked(visit, candidature.call) };
}

const governancePath = (slug: string): string => `/candidatures/${slug}/dossier/gouvernance`;

const composition = declareForm({
  load,
  form: ({ lang }, { candidature, saved, means, groups }) => ({
    path: governancePath(candidature.slug),
    hidden: { version: String(saved?.version ?? 0) },
    values: typedGovernance(saved?.content ?? noGovernance, lang),
    questions: governanceQuestions(lang, groups, means),
    button: governanceWords.save[lang],
  }),
  act: (visit, shown, { form }) => save(visit, shown, form),
  refusals: {},
  back: (_, { candidature }) => governancePath(candidature.slug),
});

async function save(
  { ctx, viewer, lang }: Visit,
  { candidature, saved, means }: Composition,
  form: Form,
): Promise<Result<null, WordedRefusal>> {
  const w = inLang(governanceWords, lang);
  const sentences: Readonly<Record<string, unknown>> = w;
  const worded = (fault: Fault): WordedRefusal => ({ ...fault, sentence: String(sentences[fault.code]) });
  const stale = async (theirs: SavedGovernance | null): Promise<WordedRefusal> => {
    const names = await personName(ctx, theirs ? [theirs.editedBy] : []);
    return { code: 'STALE', sentence: w.STALE(names.get(theirs?.editedBy ?? '') ?? w.colleague) };
  };
  const read = readGovernance(form, means);
  const version = /^\d{1,9}$/.test(form.text('version')) ? Number(form.text('version')) : null;
  // The form comes back with the current version, so a colleague's change is reported with the other faults.
  if (!read.ok)
    return refuse(
      ...read.refusals.map(worded),
      ...(version === null || version === (saved?.version ?? 0) ? [] : [await stale(saved)]),
    );
  if (version === null) return refuse(worded({ field: null, code: 'VERSION_REQUIRED' }));
  const done = await saveGovernance(ctx, viewer, { slug: candidature.slug, content: read.value, version });
  if (done.ok) return done;
  const [refusal] = done.refusals;
  return refuse(
    refusal?.code === 'STALE' ? await stale(refusal.theirs) : worded({ field: null, code: 'DRAFT_CLOSED' }),
  );
}

/** GET /candidatures/:slug/dossier/gouvernance?regles=french-tech-2019&pour=capitale: the steering body, and what rules say of it. */
export const showGovernance: Screen = async (visit) => draw(visit, await load(visit));

/** POST of the same: keeps the composition, then checks it. */
export const postGovernance: Screen = composition.postOn(draw);

/** What the rules of the call ask beside the seats; every mean that some call asks, where this one has no rule. */
async function meansAsked(visit: Visit, call: Call): Promise<Measure[]> {
  const own = call.content.rules;
  const rules = own.length > 0 ? own : (await listCalls(visit.ctx)).flatMap((one) => one.content.rules);
  return measureKeys.filter((one) => !composed.includes(one) && rules.some((rule) => rule.measure === one));
}

async function draw(visit: Visit, shown: Composition): Promise<Response> {
  const { candidature, saved } = shown;
  const { lang, ctx } = visit;
  const w = inLang(governanceWords, lang);
  const { slug, title, call } = candidature;
  const content = saved?.content ?? noGovernance;
  return page(visit, {
    title: w.title,
    ...dossierFrame(lang, candidature),
    heading: { kicker: title[lang], lead: w.lead },
    body: (
      <>
        <Card>
          <GovernanceSeats visit={visit} content={content} />
        </Card>
        {isDeclared(content) && (
          <GovernanceRules
            aim={candidature.variant}
            visit={visit}
            slug={slug}
            own={call}
            calls={await listCalls(ctx)}
            content={content}
          />
        )}
        {mayStillChange(candidature.state) ? (
          <composition.Form visit={visit} thing={shown} />
        ) : (
          <Notice kind="info" text={w.DRAFT_CLOSED} />
        )}
      </>
    ),
  });
}
