// An application on the committee's agenda. The council keeps an item's question and note in French alone.

import { formatAmount } from '#kit/base/money.ts';
import { formatShare } from '#kit/base/numbers.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { asMarkdown } from '#kit/formats/plain-text.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import { instrumentNames } from '../core/messages.ts';
import { withCellsMarked } from '../core/pasted-tables.rules.ts';
import { repaymentFacts } from '../core/repayment.messages.ts';
import { conditionSaid } from '../core/tranche.messages.ts';
import { pendingAmendment } from '../model/amendment.rules.ts';
import type { Tranche } from '../model/application.rules.ts';
import { formatIdentity } from '../model/beneficiary.rules.ts';
import { type AgendaItem, proposalSubject } from '../model/committee.rules.ts';
import { isRepayable } from '../model/repayment.rules.ts';
import { applicationBlocks, committeeDocuments, juryView } from './files.component.ts';
import { committeeWords } from './messages.ts';
import type { CommitteeFile } from './queries.ts';

/** The council takes 50,000 characters, and the secretariat may add to the note. */
const noteMax = 45_000;

const euros = (cents: bigint | null): string => formatAmount(cents, 'fr');
const day = (one: string): string => formatPartialDate(one, 'fr');
const plain = (text: string): string => asMarkdown(text, 'plain');

function trancheLine(one: Tranche): string {
  const release = one.basis ? '' : ' (sur un rapport accepté par le gestionnaire)';
  return `Tranche ${one.rank} : ${euros(one.cents)} le ${day(one.dueOn)}. Condition : ${conditionSaid(one, 'fr')}${release}`;
}

function termsLines({ instrument, proposal: terms }: CommitteeFile): string[] {
  const lines = [
    `Proposition n° ${terms.version} : ${instrumentNames[instrument].fr.toLowerCase()} de ${euros(terms.cents)}.`,
    terms.stake && `Part du capital : ${formatShare(terms.stake, 'fr')}.`,
    terms.seat && `Siège dans la gouvernance : ${terms.seat}.`,
    terms.pariPassu &&
      `Aux conditions des investisseurs privés : ${terms.pariPassu === 'yes' ? 'oui' : 'non'}.`,
    ...terms.partners.map((one) => `Co-investisseur : ${one.name}, ${euros(one.cents)}.`),
    ...terms.tranches.filter((one) => one.cents > 0n).map(trancheLine),
    ...repaymentFacts(instrument, terms.repayment, 'fr').map(
      ({ label, value }) => `${label} : ${withCellsMarked(value)}`,
    ),
    isRepayable(instrument) && !terms.repayment && 'La proposition ne fixe pas le remboursement.',
    terms.yearlyReportOn && `Premier rapport annuel attendu le ${day(terms.yearlyReportOn)}.`,
    `Rapport final attendu le ${day(terms.finalReportOn)}.`,
  ];
  return lines.flatMap((line) => (line ? plain(line) : []));
}

/** A note's Markdown has no tables, so each row is an item of a list. */
function markdownOf(block: PdfBlock): string {
  const list = (items: readonly string[]): string =>
    items.map((item) => `- ${plain(item.replace(/\s*\n\s*/g, ' '))}`).join('\n');
  switch (block.kind) {
    case 'heading':
      return `${'#'.repeat(block.level + 1)} ${plain(block.text)}`;
    case 'markdown':
      return block.text;
    case 'paragraph':
      return block.muted ? `### ${plain(block.text.replaceAll('\n', ' '))}` : plain(block.text);
    case 'list':
      return list(block.items);
    case 'facts':
      return list(block.rows.map(({ label, value }) => `${label} : ${value}`));
    case 'table': {
      const cellsOf = ([first = '', ...others]: readonly string[]): string =>
        [first, ...others.flatMap((cell, index) => (cell ? `${block.head[index + 1]} : ${cell}` : []))].join(
          ' ; ',
        );
      return `### ${plain(block.caption)}\n\n${list(block.rows.map(cellsOf))}`;
    }
    default:
      return '';
  }
}

export async function agendaItem(
  { ctx, publicUrl }: ActionContext,
  file: CommitteeFile,
): Promise<AgendaItem> {
  const documents = await committeeDocuments(ctx, file);
  const { proposal } = file;
  const title = `${file.beneficiary} — ${file.title}`.slice(0, 300);
  const draft = pendingAmendment(file);
  const address = publicUrl ? ` : ${publicUrl}/sujets/${proposalSubject(proposal.id)}` : '.';
  const opening = [
    ...(draft
      ? [
          plain(
            `Avenant à l’aide de ${euros(draft.before.terms.cents)} attribuée à ${draft.before.holder.beneficiary}. Motifs : ${draft.reasons}`,
          ),
        ]
      : []),
    plain(
      `${file.beneficiary} (${formatIdentity(file, 'fr')}) demande ${euros(file.askedCents)} pour un projet de ${euros(file.costCents)}.`,
    ),
    `Les membres lisent le dossier complet et ses documents après s’être connectés${address}`,
    '## Conditions proposées',
    ...termsLines(file),
  ];
  const filed = applicationBlocks(file, juryView(file), documents, 'fr').map(markdownOf);
  const noteWith = (parts: readonly string[]): string =>
    [...opening, ...parts, '## Vote', committeeWords.counting.fr].filter(Boolean).join('\n\n');
  const whole = noteWith(filed);
  return {
    subject: proposalSubject(proposal.id),
    titleFr: title,
    titleEn: title,
    // No figure: those kept out read the question too (decision 0029).
    object: `Approuver la proposition de financement n° ${proposal.version} du dossier « ${title} »`.replace(
      /\s+/g,
      ' ',
    ),
    note:
      whole.length <= noteMax
        ? whole
        : noteWith([
            '## Projet',
            plain(file.description),
            'Les réponses du demandeur sont trop longues pour cette note. Lisez-les dans le dossier.',
          ]),
  };
}
