// What an expert reads beside each score.
import type { VNode } from 'preact';
import { wholeKey } from '#jury/public.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Card } from '#kit/ui/record/card.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import type { Deposit } from '../../candidature/candidatures/deposits.queries.ts';
import { DeclaredGovernance } from '../../candidature/dossier/governance/governance.component.tsx';
import { RulesTable } from '../../candidature/dossier/governance/label-request.component.tsx';
import { governanceWords } from '../../candidature/dossier/governance/messages.ts';
import {
  FrozenCriterion,
  FrozenPieces,
  FrozenQuestionnaire,
  FrozenSupport,
} from '../../candidature/filing/deposit-content.component.tsx';
import { laterVotes } from '../../candidature/filing/later-votes.component.tsx';
import { DossierOverview } from '../../candidature/filing/overview.component.tsx';
import { FrozenPlan } from '../../candidature/filing/plan.component.tsx';
import { territoryAndVotes } from '../../candidature/filing/territory-and-votes.component.tsx';
import { modelWords } from '../../candidature/letters/model/messages.ts';
import { langOf, textIn } from '../../candidature/letters/model/rules.ts';
import { DownloadLinks } from '../../core/download-links.component.tsx';
import type { DepositContent } from '../../model/deposit-content.rules.ts';
import { governanceCriterion, withoutNames } from '../../model/governance.rules.ts';
import { Guidance, isOpen, type ReviewedFile, requestOf } from './review.component.tsx';
import { reviewWords } from './review.messages.ts';

const none: Pick<DepositContent, 'answers' | 'figures' | 'pieces' | 'letters' | 'commitments'> = {
  ...{ answers: [], figures: [], pieces: [], letters: [], commitments: [] },
};

/** By criterion, in their order. What belongs to no criterion comes last, under `wholeKey`. */
export async function reviewMaterial(visit: Visit, file: ReviewedFile): Promise<Map<string, VNode>> {
  const { lang } = visit;
  const { jury, candidature, deposit, review } = file;
  const address = `/expertise/${review.assignmentId}`;
  const frozen = {
    ...{ visit, slug: candidature.slug, call: candidature.call.content, content: deposit?.content ?? none },
    images: `${address}/images`,
    pieceAt: (id: string): string => `${address}/pieces/${id}`,
    letterAt: (id: string): string => `${address}/lettres/${id}`,
  };
  const { criteria } = jury.content;
  const judge = governanceCriterion(criteria);
  const summary = deposit?.content.summary;
  const material = new Map(
    criteria.map((criterion, rank) => [
      criterion.key,
      <>
        {rank === 0 && summary && (
          <Card title={modelWords.summary[lang]}>
            <TypedText text={textIn(summary, lang)} lang={langOf(summary, lang)} />
          </Card>
        )}
        {rank === 0 && deposit?.content.plan && (
          <Card>
            <FrozenPlan {...frozen} content={deposit.content} />
          </Card>
        )}
        <Card id={`c-${criterion.key}`} title={`${criterion.key}. ${criterion.name[lang]}`}>
          {!isOpen(file) && <Guidance visit={visit} criterion={criterion} />}
          <FrozenCriterion {...frozen} criterion={criterion} />
          {criterion === judge && <Governance visit={visit} file={file} />}
        </Card>
      </>,
    ]),
  );
  return material.set(
    wholeKey,
    <Card title={reviewWords.rest[lang]}>
      {!judge && <Governance visit={visit} file={file} />}
      {deposit && <DossierOverview {...frozen} content={deposit.content} />}
      <FrozenQuestionnaire {...frozen} />
      {deposit && (await territoryAndVotes(visit, candidature.id, withoutSummary(deposit)))}
      {deposit && (await laterVotes(visit, candidature.id, deposit.at))}
      <FrozenPieces {...frozen} />
      <FrozenSupport {...frozen} />
      {deposit && <DownloadLinks visit={visit} folder={address} />}
    </Card>,
  );
}

function withoutSummary({ content: { summary: _, ...content }, ...deposit }: Deposit): Deposit {
  return { ...deposit, content };
}

/** The seats without their holders' names, and the result of each rule. */
function Governance({ visit, file }: { readonly visit: Visit; readonly file: ReviewedFile }): VNode | null {
  const governance = file.deposit?.content.governance;
  const request = requestOf(file);
  if (!governance && request.rules.length === 0) return null;
  return (
    <>
      <h3>{governanceWords.frozen[visit.lang]}</h3>
      {governance && <DeclaredGovernance visit={visit} content={withoutNames(governance)} />}
      <RulesTable lang={visit.lang} request={request} />
    </>
  );
}
