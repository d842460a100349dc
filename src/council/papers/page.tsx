import { inLang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { NoteText } from '../agenda/item.component.tsx';
import { preparationWords } from '../agenda/messages.ts';
import { type Proposals, showPreparation } from '../agenda/preparation.page.tsx';
import { draftOf, preparationPath } from '../agenda/request.page.ts';
import { refusalsIn } from '../core/form.rules.ts';
import { DocumentBlocks } from '../minutes/document-blocks.component.tsx';
import { minutesProposals } from '../minutes/submission.page.tsx';
import type { Draft } from '../model/draft.rules.ts';
import { draftText } from '../publication/register.component.ts';
import { takePapers } from './actions.ts';
import { papersRefusals, papersWords } from './messages.ts';
import { waitingPapers } from './queries.ts';
import type { SentPapers } from './rules.ts';

/** The papers sent to a council. The routes supply it, since the council does not import the label. */
export type PapersSource = (ctx: Ctx, organisationId: string) => Promise<readonly SentPapers[]>;

interface Offer {
  readonly draft: Draft;
  readonly papers: SentPapers;
}

function takingForm(source: PapersSource): DeclaredForm<Offer> {
  return fieldForm({
    load: async (visit): Promise<Offer> => {
      const draft = await draftOf(visit);
      const subject = await hiddenField(visit, 'subject');
      const sent = await source(visit.ctx, draft.assembly.organisationId);
      return { draft, papers: found(sent.find((one) => one.subject === subject)) };
    },
    fields: { seen: ask.hidden() },
    form: ({ lang }, { draft, papers }) => {
      const w = inLang(papersWords, lang);
      const item = draft.items.find((one) => one.subject === papers.subject);
      return {
        path: preparationPath(draft.slug, '/textes-recus'),
        hidden: { subject: papers.subject, seen: sha256(papers.note) },
        about: papers.title[lang],
        intro: item ? w.replaceHint(item.rank) : w.addHint,
        button: { label: item ? w.replace : w.add, kind: 'secondary' },
      };
    },
    act: async ({ ctx, viewer }, { draft, papers }, { values, once }) =>
      values.seen === sha256(papers.note)
        ? takePapers(ctx, viewer, { slug: draft.slug, papers, once })
        : refuse('PAPERS_CHANGED' as const),
    refusals: { ...refusalsIn(preparationWords), ...papersRefusals },
    back: (_, { draft }) => preparationPath(draft.slug, '#ordre-du-jour'),
  });
}

/** On an agenda being prepared: the minutes to approve, then the papers that teams sent. */
export function agendaProposals(source: PapersSource): {
  readonly proposals: Proposals;
  readonly take: Screen;
} {
  const taking = takingForm(source);
  const proposals: Proposals = async (visit, draft) => {
    const { ctx, lang } = visit;
    const w = inLang(papersWords, lang);
    const { organisationId } = draft.assembly;
    const waiting = await waitingPapers(ctx, organisationId, await source(ctx, organisationId));
    const offers = waiting
      .filter(({ item }) => !item || item.sitting.id === draft.id)
      .map((papers) => (
        <Notice
          key={papers.subject}
          kind="info"
          title={papers.title[lang]}
          text={w.received(papers.sender, formatDay(papers.at, lang))}
        >
          <details>
            <summary>{w.readNote}</summary>
            <NoteText text={papers.note} topHeading={3} />
          </details>
          <details>
            <summary>{w.readText}</summary>
            <div lang="fr">
              <DocumentBlocks
                top={2}
                blocks={draftText('fr', papers.title.fr, papers.text, papers.at).blocks}
              />
            </div>
          </details>
          {papers.deck && <p>{w.withSlides}</p>}
          <taking.Form visit={visit} thing={{ draft, papers }} />
        </Notice>
      ));
    return [...(await minutesProposals(visit, draft)), ...offers];
  };
  return { proposals, take: taking.postOn((visit) => showPreparation(visit, proposals)) };
}
