import type { VNode } from 'preact';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { findingsPath, registerPermissions } from '#register/public.ts';
import { dossierNavWords, dossierWords } from '../../core/dossier.messages.ts';
import { DownloadCard, PdfButton } from '../../core/download-links.component.tsx';
import { blockNotes } from '../../model/block-notes.rules.ts';
import type { CallQuestion } from '../../model/call-content.rules.ts';
import { frozenPart } from '../../model/deposit-content.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { ownDossier } from '../candidatures/access.page.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import { draftImages } from '../dossier/answers/rules.ts';
import { FrozenGovernance } from '../dossier/governance/governance.component.tsx';
import { VersionLabelAndRules } from '../dossier/governance/label-request.component.tsx';
import { missingFrom } from '../dossier/tasks.rules.ts';
import { visibleTeamwork } from '../dossier/writing/access.page.ts';
import { questionAddress } from '../dossier/writing/rules.ts';
import { TeamworkSummary } from '../dossier/writing/summary.component.tsx';
import { DossierCover } from '../filing/cover.component.tsx';
import { FrozenAnswers, FrozenSupport } from '../filing/deposit-content.component.tsx';
import { DossierOverview } from '../filing/overview.component.tsx';
import { overviewWords } from '../filing/overview.messages.ts';
import { FrozenPlan } from '../filing/plan.component.tsx';
import { readFiling } from '../filing/queries.ts';
import { SummaryFact } from '../filing/territory-and-votes.component.tsx';
import { planStage } from '../plan/labelled.queries.ts';
import { readPlan } from '../plan/queries.ts';
import { councilsOf, talkFiles } from '../slides/audiences.component.ts';
import { draftingWords } from './messages.ts';

function FindingsHint({ visit }: { readonly visit: Visit }): VNode | null {
  const { lang, viewer, href } = visit;
  if (!mayWithAny(viewer, registerPermissions, 'register.configure')) return null;
  return (
    <p class="muted no-print">
      {overviewWords.follows[lang]} <a href={href(findingsPath)}>{overviewWords.choose[lang]}</a>
    </p>
  );
}

/** GET /candidatures/:slug/dossier/lecture */
export const showWholeDraft: Screen = async (visit) => {
  const { ctx, lang, viewer } = visit;
  const candidature = await ownDossier(visit);
  const { slug, call, state, standing } = candidature;
  const { draft, toFreeze } = await readFiling(ctx, candidature);
  const content = frozenPart(toFreeze);
  const work = await visibleTeamwork(visit, candidature);
  const underQuestion = ({ key, ask }: CallQuestion): VNode => (
    <TeamworkSummary visit={visit} slug={slug} question={key} work={work}>
      {mayStillChange(state) && (
        <a href={visit.href(questionAddress(slug, key))}>
          {draftingWords.edit[lang]}
          <span class="visually-hidden">, {ask[lang]}</span>
        </a>
      )}
    </TeamworkSummary>
  );
  const shared = { visit, slug, content, notes: blockNotes(content, lang) };
  const folder = `/candidatures/${slug}`;
  const isDraft = (await planStage(ctx, candidature)) === 'draft';
  const isWriter = viewer.acting?.role === 'territory_writer';
  const hasTalk = standing !== 'historical' && !isWriter;
  const councils = hasTalk && (await councilsOf(ctx, candidature, await readPlan(ctx, candidature.id)));
  const talks = councils ? talkFiles(slug, councils, 'PowerPoint', lang) : [];
  const missing = dossierWords.missingCount[lang](missingFrom(call.content, draft).length);
  return page(visit, {
    title: dossierNavWords.wholeDraft[lang],
    ...dossierFrame(lang, candidature),
    heading: {
      kicker: candidature.title[lang],
      lead: isDraft && <span class="no-print">{missing}</span>,
    },
    actions: [
      isDraft && {
        path: `${folder}/dossier/verification`,
        label: dossierNavWords.sending[lang],
        main: true,
      },
      standing !== 'historical' && <PdfButton visit={visit} folder={folder} />,
      ...talks.map(({ path, label }) => (
        <a key={path} class="button" data-kind="secondary" href={visit.href(path)} data-turbo="false">
          {label}
        </a>
      )),
    ],
    side: standing !== 'historical' && <DownloadCard visit={visit} folder={folder} />,
    body: (
      <>
        <DossierCover visit={visit} content={toFreeze} callName={call.name} images={draftImages(slug)} />
        {toFreeze.summary && (
          <dl class="facts">
            <SummaryFact lang={lang} summary={toFreeze.summary} />
          </dl>
        )}
        <DossierOverview {...shared} images={draftImages(slug)}>
          {mayStillChange(state) && <FindingsHint visit={visit} />}
        </DossierOverview>
        <FrozenPlan {...shared} images={draftImages(slug)} />
        <VersionLabelAndRules lang={lang} call={call.content} content={content} />
        <FrozenAnswers
          {...shared}
          call={call.content}
          images={draftImages(slug)}
          underQuestion={underQuestion}
        />
        <FrozenSupport {...shared} {...(isWriter && { reader: 'guest' })} />
        <FrozenGovernance visit={visit} content={content.governance} />
      </>
    ),
  });
};
