import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { hasRefusedForm } from '#kit/forms/page-forms.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { dossierWords } from '../../../core/dossier.messages.ts';
import { differenceBudget } from '../../../core/text-difference.rules.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { limitRefusals } from '../answers/messages.ts';
import { draftImages, type LimitFault } from '../answers/rules.ts';
import { readAnswers } from '../draft.queries.ts';
import { withEmbeds } from '../embeds/resolve.queries.ts';
import { importCrumbs, type OwnImport, ownImport, sentImport, uploadPath } from './access.page.ts';
import { applyImport, embedsFault, removeImport } from './actions.ts';
import { questionsOf } from './headings.rules.ts';
import { importRefusals, wordImportWords as w } from './messages.ts';
import { FileNotices, partTitle } from './notices.component.tsx';
import { destinations } from './parts.rules.ts';
import { limitText, ProposalView, type ShownProposal } from './proposal.component.tsx';
import { isSafe, type Proposal, proposalsOf } from './proposals.rules.ts';
import { drawResult } from './result.page.tsx';

interface Preview extends OwnImport {
  readonly proposals: readonly ShownProposal[];
  /** The dossier's limit that accepting everything would exceed. */
  readonly fault: LimitFault | null;
}

async function loadPreview(visit: Visit): Promise<Preview> {
  const { ctx, lang } = visit;
  const own = await ownImport(visit);
  const { candidature, imported } = own;
  if (imported.state !== 'draft' || imported.places.includes(''))
    return { ...own, proposals: [], fault: null };
  const questions = questionsOf(candidature.call.content);
  const keys = questions.map(({ key }) => key);
  const answers = await readAnswers(ctx, candidature.id);
  const found = proposalsOf(keys, imported.content.parts, imported.places, answers);
  const writes = found.map(({ question, take }) => ({ ...take.written, question }));
  const after = await withEmbeds(ctx, candidature, writes, imported.content.pictures);
  const changed = answers.filter(({ question }) => found.some((one) => one.question === question));
  const current = await withEmbeds(ctx, candidature, changed);
  const proposals = found.map((proposal, at): ShownProposal => {
    const rank = keys.indexOf(proposal.question);
    return {
      ...proposal,
      rank: rank + 1,
      title: questions[rank]?.ask[lang] ?? '',
      current: current.find(({ question }) => question === proposal.question),
      after: after[at] ?? proposal.take.written,
    };
  });
  return { ...own, proposals, fault: embedsFault(answers, writes) };
}

type Decision = 'take' | 'add' | 'keep';

/** The name changes with the proposal, so a choice made on an older preview is asked for again. */
const fieldName = ({ hash }: Proposal): string => `answer-${hash}`;

function decisionField({ rank, situation, take, add }: ShownProposal, lang: Lang): FormField<Decision> {
  const taking = situation === 'replaces' ? w.replace : situation === 'disputed' ? w.prefer : w.accept;
  const among: Decision[] = [
    ...(take.fault ? [] : (['take'] as const)),
    ...(add && !add.fault ? (['add'] as const) : []),
    'keep',
  ];
  return ask
    .choice(w.choice[lang](rank), { take: taking, add: w.add, keep: w.keep }, { kind: 'radio', among })
    .codes({ REQUIRED: 'CHOICE_REQUIRED' });
}

function decisionFields(
  visit: Visit,
  { candidature, proposals }: Preview,
): Record<string, FormField<Decision | null>> {
  const shared = { visit, images: draftImages(candidature.slug), budget: differenceBudget() };
  const fields = proposals.flatMap((proposal) => [
    [`shown-${proposal.rank}`, ask.note(proposal.title, <ProposalView {...shared} proposal={proposal} />)],
    [fieldName(proposal), decisionField(proposal, visit.lang)],
  ]);
  return Object.fromEntries(fields);
}

const acceptance: DeclaredForm<Preview> = fieldForm({
  load: loadPreview,
  reloads: true,
  fields: decisionFields,
  form: ({ lang }, { path, proposals }) => ({
    path,
    values: Object.fromEntries(
      proposals.map(
        (one) => [fieldName(one), one.take.fault ? 'keep' : isSafe(one) ? 'take' : null] as const,
      ),
    ),
    button: w.apply[lang],
  }),
  act: async ({ ctx, viewer }, preview, { values }) => {
    if (preview.imported.state === 'applied') return refuse('ALREADY_DONE');
    const accepted = preview.proposals.flatMap((proposal) => {
      const decision = values[fieldName(proposal)];
      const outcome = (decision === 'take' || decision === 'add') && proposal[decision];
      return outcome ? { proposal, written: outcome.written } : [];
    });
    return accepted.length === 0 ? refuse('NOTHING_ACCEPTED') : applyImport(ctx, viewer, preview, accepted);
  },
  refusals: { ...importRefusals, ...limitRefusals },
  back: (_, { path }) => path,
});

const removal: DeclaredForm<OwnImport> = fieldForm({
  load: sentImport,
  form: ({ lang }, { path }) => ({
    path: `${path}/abandon`,
    button: { label: w.remove[lang], kind: 'quiet' },
  }),
  act: ({ ctx }, own) => removeImport(ctx, own),
  refusals: importRefusals,
  back: (_, { candidature }) => uploadPath(candidature),
});

function LeftOut({ lang, imported }: Pick<Preview, 'imported'> & { readonly lang: Lang }): VNode | null {
  const { parts } = imported.content;
  const placed = destinations(parts, imported.places);
  const left = parts.filter(({ kind }, rank) => placed[rank] === null && kind !== 'generated');
  if (left.length === 0 || imported.places.includes('')) return null;
  return (
    <details>
      <summary>{w.leftOut[lang](left.length)}</summary>
      <ul>
        {left.map((part, rank) => (
          <li key={rank}>{partTitle(part, lang)}</li>
        ))}
      </ul>
    </details>
  );
}

function leadOf({ candidature, imported, proposals }: Preview, lang: Lang): string {
  const unplaced = imported.places.filter((place) => place === '').length;
  if (!mayStillChange(candidature.state)) return dossierWords.closed[lang];
  if (unplaced > 0) return w.unplaced[lang](unplaced);
  return proposals.length === 0 ? w.unchanged[lang] : w.previewLead[lang](proposals.length);
}

async function drawPreview(visit: Visit, preview: Preview): Promise<Response> {
  const { lang } = visit;
  const { candidature, imported, path, proposals, fault } = preview;
  if (imported.state !== 'draft') return drawResult(visit, preview);
  const isOpen = mayStillChange(candidature.state);
  return page(visit, {
    title: w.preview[lang],
    crumbs: importCrumbs(lang, candidature),
    heading: { kicker: imported.fileName, lead: leadOf(preview, lang) },
    body: (
      <>
        <FileNotices lang={lang} imported={imported} />
        {fault && <Notice kind="warning" text={`${limitText(fault, lang)} ${w.overLimit[lang]}`} />}
        <LeftOut lang={lang} imported={imported} />
        {isOpen && (
          <p>
            <a href={visit.href(`${path}/parties`)}>
              {(imported.places.includes('') ? w.parts : w.move)[lang]}
            </a>
          </p>
        )}
        {((isOpen && proposals.length > 0) || hasRefusedForm(visit)) && (
          <acceptance.Form visit={visit} thing={preview} />
        )}
        <removal.Form visit={visit} thing={preview} />
      </>
    ),
  });
}

/** GET /candidatures/:slug/dossier/word/:id: the preview, and afterwards what was imported. */
export const showImport: Screen = async (visit) => drawPreview(visit, await loadPreview(visit));

export const postAcceptance: Screen = acceptance.postOn(drawPreview);

export const postRemoval: Screen = removal.postOn(async (visit) =>
  drawPreview(visit, await loadPreview(visit)),
);
