import { inLang, type Lang } from '#kit/base/i18n.ts';
import { may, roleNames } from '#kit/context/viewer.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { listOrganisations } from '#people/public.ts';
import { type Call, listCalls } from '../../call/calls/queries.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { type ChainStep, chainMost, chainRoles, readChainForm } from '../../model/approval-chain.rules.ts';
import { changeChain } from './chain.actions.ts';
import { chainStepName } from './draft.page.tsx';
import { chainRefusals, chainWords, decisionWords } from './messages.ts';
import { chainFor, writtenChains } from './queries.ts';

const path = '/decisions/circuit';

interface Chain {
  /** Null for the chain of every call. */
  readonly call: Call | null;
  /** 0 while it has no steps of its own. */
  readonly version: number;
  readonly steps: readonly ChainStep[];
  readonly organisations: Awaited<ReturnType<typeof listOrganisations>>;
}

async function chainOf({ ctx }: Visit, slug: string | null): Promise<Chain> {
  const call = (await listCalls(ctx)).find((one) => one.slug === slug) ?? null;
  const chains = await writtenChains(ctx);
  const own = chains.find((one) => one.call === (call?.slug ?? null));
  const all = await listOrganisations(ctx);
  return {
    call,
    version: own?.version ?? 0,
    steps: own?.steps ?? chainFor(chains, call?.slug ?? ''),
    organisations: all.filter(({ kind }) => kind === 'programme_office' || kind === 'ministry'),
  };
}

/** The chain of the drafts to come. Unused steps are folded. */
const chainForm = declareForm<Chain, string, unknown>({
  load: async (visit) => chainOf(visit, (await visit.form()).text('call')),
  reloads: true,
  form: ({ lang }, chain) => {
    const w = inLang(chainWords, lang);
    const all = Array.from({ length: chainMost }, (_, index) => stepQuestion(lang, chain, index + 1));
    const unused = all.slice(chain.steps.length);
    const more: Question = { kind: 'group', name: 'more', label: w.more, folded: true, questions: unused };
    const values = chain.steps.flatMap((step, index) => [
      [`role-${index + 1}`, step.role],
      [`organisation-${index + 1}`, step.organisation?.slug],
      [`capacity-${index + 1}`, step.capacity],
      [`modify-${index + 1}`, step.answers.includes('requires_modification') ? 'yes' : null],
    ]);
    return {
      path,
      intro: w.toCome,
      hidden: { call: chain.call?.slug ?? '', seen: String(chain.version) },
      values: Object.fromEntries(values),
      questions: [...all.slice(0, chain.steps.length), ...(unused.length > 0 ? [more] : [])],
      button: w.save,
    };
  },
  act: ({ ctx, viewer }, { call, organisations }, { form }) =>
    changeChain(ctx, viewer, {
      call: call?.slug ?? null,
      seen: Number(form.text('seen')),
      steps: readChainForm(form, organisations),
    }),
  refusals: chainRefusals,
  back: (_visit, { call }) => (call ? `${path}?pour=${call.slug}` : path),
});

function stepQuestion(lang: Lang, { organisations }: Chain, rank: number): Question {
  const w = inLang(chainWords, lang);
  const roles = chainRoles.map((role) => ({ value: role, label: roleNames[role][lang] }));
  const names = organisations.map(({ slug, name }) => ({ value: slug, label: name }));
  const questions: Question[] = [
    { kind: 'choice', name: `role-${rank}`, label: w.role, prompt: w.roleNone, choices: roles },
    {
      kind: 'choice',
      name: `organisation-${rank}`,
      label: w.organisation,
      prompt: w.anyOrganisation,
      choices: names,
    },
    {
      kind: 'text',
      name: `capacity-${rank}`,
      label: w.capacity,
      hint: w.capacityHint,
      optional: true,
      maxlength: 200,
    },
  ];
  if (rank > 1) questions.push({ kind: 'tick', name: `modify-${rank}`, label: w.modify });
  return { kind: 'group', name: `step-${rank}`, label: w.step(rank), questions };
}

/** GET /decisions/circuit?pour=<call>: who approves a decision, for the programme or for one call. */
export const showChain: Screen = async (visit) =>
  draw(visit, await chainOf(visit, visit.url.searchParams.get('pour')));

export const postChain = chainForm.postOn(draw);

async function draw(visit: Visit, chain: Chain): Promise<Response> {
  const { lang, ctx, viewer } = visit;
  const w = inLang(chainWords, lang);
  const { call, steps } = chain;
  const places: readonly { readonly slug: string | null; readonly name: string }[] = [
    { slug: null, name: w.programme },
    ...(await listCalls(ctx)).map(({ slug, name }) => ({ slug, name: name[lang] })),
  ];
  return page(visit, {
    title: w.title,
    crumbs: [{ path: '/decisions', label: decisionWords.title[lang] }],
    heading: { lead: w.lead },
    body: (
      <>
        <nav aria-label={w.for}>
          <p>{w.for}</p>
          <ul class="row">
            {places.map(({ slug, name }) => (
              <li key={name}>
                <a
                  href={visit.href(slug === null ? path : `${path}?pour=${slug}`)}
                  aria-current={slug === (call?.slug ?? null) ? 'page' : undefined}
                >
                  {name}
                </a>
              </li>
            ))}
          </ul>
        </nav>
        <h2>{call?.name[lang] ?? w.programme}</h2>
        {chain.version === 0 && <p>{w.asProgramme}</p>}
        <ol>
          {steps.map((step, rank) => (
            <li key={String(rank)}>{chainStepName(step, lang)}</li>
          ))}
        </ol>
        {may(viewer, officePermissions, 'instruction.keep') ? (
          <chainForm.Form visit={visit} thing={chain} />
        ) : (
          <p>{w.officeOnly}</p>
        )}
      </>
    ),
  });
}
