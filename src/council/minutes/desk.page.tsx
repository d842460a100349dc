import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { recordPermissions } from '../core/permissions.ts';
import { citation } from '../core/wording.rules.ts';
import { adoptionLine, signatureLines } from './adoption-text.component.ts';
import {
  fieldArticles,
  type MinutesFault,
  type MinutesField,
  minutesFaults,
  textGaps,
} from './checks.rules.ts';
import { DocumentBlocks } from './document-blocks.component.tsx';
import { settlingForm, signatureForm } from './forms.page.ts';
import { fieldWords, recordWords } from './messages.ts';
import type { MinutesFound } from './queries.ts';
import { type MinutesText, minutesContent, minutesText } from './text.rules.ts';
import { type MinutesDraft, writeUpForm } from './write-up.page.ts';

/** Who adopted the minutes, how, with which corrections, and who signed them. Nothing before the adoption. */
export function MinutesAdopted({ visit, found, text }: Props & { readonly text: MinutesText }) {
  const { lang } = visit;
  const w = inLang(recordWords, lang);
  const { adoption, versions, signatures } = found.life;
  if (adoption === null) return null;
  const version = versions.find((one) => one.version === adoption.version);
  return (
    <section class="panel" aria-labelledby="adoption">
      <h2 class="panel-title" id="adoption">
        {w.adoptTitle}
      </h2>
      <p>{adoptionLine(adoption, text, lang)}</p>
      {adoption.corrections === null ? (
        <p>{w.noCorrection}</p>
      ) : (
        <>
          <h3>{w.corrections}</h3>
          <TypedText text={adoption.corrections} />
        </>
      )}
      {signatures.length > 0 && (
        <>
          <h3>{w.signatures}</h3>
          <ul>
            {signatureLines(found, text, lang).map((line) => (
              <li key={line}>{line}</li>
            ))}
          </ul>
        </>
      )}
      {version && (
        <p>
          {w.version(version.version)}. {w.print} <span class="hash">{version.sha256}</span>
        </p>
      )}
    </section>
  );
}

/** Where each field is mended; what is written item by item leads to its item. */
const places: Readonly<Record<MinutesField, string>> = {
  TIME: '/secretariat',
  PRESIDENT: '/secretariat',
  PRESENT: '/secretariat#presences',
  REPRESENTED: '/secretariat',
  SECRETARIES: '/secretaires',
  QUORUM: '/secretariat',
  AGENDA: '',
  DELIBERATIONS: '/secretariat',
  REPORTS: '/proces-verbal/points',
  REQUESTS: '/secretariat',
  BALLOTS: '/secretariat',
  DISCUSSIONS: '/proces-verbal/points',
};

/** The desk of a closed sitting has no forms left. */
const placesOnceClosed: Readonly<Record<MinutesField, string>> = {
  ...places,
  PRESIDENT: '/secretaires',
  PRESENT: '/rectificatifs',
  REPRESENTED: '/rectificatifs',
  BALLOTS: '/rectificatifs',
};

/** What the minutes lack of the twelve fields, each with its article and, for who writes them, the place where it is mended. */
function MinutesMissing({
  visit,
  slug,
  isClosed,
  faults,
  mends,
}: {
  visit: Visit;
  slug: string;
  isClosed: boolean;
  faults: readonly MinutesFault[];
  mends: boolean;
}) {
  const w = inLang(recordWords, visit.lang);
  const base = `/conseil/seances/${slug}`;
  const paths = isClosed ? placesOnceClosed : places;
  return (
    <>
      <p>{w.missingCount(faults.length)}</p>
      <ol>
        {faults.map((fault) => (
          <li key={fault.field} value={fault.number}>
            {mends && !perItem(fault) ? (
              <a href={visit.href(base + paths[fault.field])}>{fieldWords[fault.field][visit.lang]}</a>
            ) : (
              fieldWords[fault.field][visit.lang]
            )}{' '}
            {perItem(fault) && <Items visit={visit} base={base} fault={fault} mends={mends} />}
            <small class="muted">{citation(fieldArticles[fault.field], visit.lang)}</small>
          </li>
        ))}
      </ol>
    </>
  );
}

function perItem({ field }: MinutesFault): boolean {
  return places[field] === '/proces-verbal/points';
}

function Items({
  visit,
  base,
  fault,
  mends,
}: {
  visit: Visit;
  base: string;
  fault: MinutesFault;
  mends: boolean;
}) {
  const w = inLang(recordWords, visit.lang);
  const place = (rank: number) => visit.href(`${base}${places[fault.field]}/${rank}`);
  return (
    <>
      {fault.ranks.map((rank) => (
        <span key={rank}>{mends ? <a href={place(rank)}>{w.atItem(rank)}</a> : w.atItem(rank)} </span>
      ))}
    </>
  );
}

interface Props {
  readonly visit: Visit;
  readonly found: MinutesFound;
}

interface DeskProps extends Props {
  /** Null once the minutes are adopted. */
  readonly draft: MinutesDraft | null;
}

/** The desk of whoever keeps the minutes: what is missing, what to write, settled versions, preview. */
export function MinutesDesk({ visit, found, draft }: DeskProps): VNode {
  const { lang } = visit;
  const w = inLang(recordWords, lang);
  const { sitting } = found.record;
  const writes = mayWithAny(
    visit.viewer,
    recordPermissions,
    'minutes.write',
    sitting.assembly.organisationId,
  );
  if (draft === null) return <Versions visit={visit} found={found} draft={null} writes={false} />;
  const text = minutesText(draft.minutes, lang);
  return (
    <>
      <section class="panel" aria-labelledby="missing">
        <h2 class="panel-title" id="missing">
          {w.missing}
        </h2>
        <p>{w.minutesLead}</p>
        <Gaps visit={visit} draft={draft} mends={writes} />
        <p>
          <a href={visit.href(`/conseil/seances/${sitting.slug}/proces-verbal.pdf`)}>{w.draftPdf}</a>
        </p>
      </section>
      {writes && draft.minutes.opening !== null && (
        <section class="stack" aria-labelledby="items">
          <h2 id="items">{w.byItem}</h2>
          <writeUpForm.Form visit={visit} thing={draft} intro={w.byItemHint} />
        </section>
      )}
      <Versions visit={visit} found={found} draft={draft} writes={writes} />
      <details class="panel">
        <summary>{w.preview}</summary>
        <h2>{text.title}</h2>
        <p class="muted">{text.subtitle}</p>
        <DocumentBlocks blocks={text.blocks} />
      </details>
    </>
  );
}

/** The mandatory fields that are missing, then the adopted texts that are. Only the first block a version. */
function Gaps({ visit, draft, mends }: { visit: Visit; draft: MinutesDraft; mends: boolean }): VNode {
  const w = inLang(recordWords, visit.lang);
  const { slug, items, assembly, state } = draft.record.sitting;
  const faults = minutesFaults(draft.minutes);
  const gaps = assembly.openTo === 'everybody' ? textGaps(draft.minutes) : { unwritten: [], outdated: [] };
  const links = (ranks: readonly number[]): VNode[] =>
    items
      .filter((item) => ranks.includes(item.rank))
      .map(({ id, rank }) => (
        <a key={id} href={visit.href(`/conseil/seances/${slug}/textes/${id}`)}>
          {w.atItem(rank)}
        </a>
      ));
  return (
    <>
      {faults.length > 0 && (
        <MinutesMissing
          visit={visit}
          slug={slug}
          isClosed={state === 'closed'}
          faults={faults}
          mends={mends}
        />
      )}
      {faults.length === 0 && gaps.unwritten.length === 0 && <p>{w.nothingMissing}</p>}
      {(['unwritten', 'outdated'] as const).map(
        (gap) =>
          gaps[gap].length > 0 && (
            <Notice key={gap} kind="warning" text={w[gap]}>
              <p class="row">
                {links(gaps[gap])}
                <a href={visit.href(`/conseil/seances/${slug}/extraits`)}>{w.allTexts}</a>
              </p>
            </Notice>
          ),
      )}
    </>
  );
}

function Versions({ visit, found, draft, writes }: DeskProps & { writes: boolean }) {
  const { lang } = visit;
  const w = inLang(recordWords, lang);
  const { versions, adoption } = found.life;
  const ready =
    draft !== null && found.record.sitting.state === 'closed' && minutesFaults(draft.minutes).length === 0;
  const last = versions.at(-1);
  const hasChanged =
    draft !== null && last !== undefined && sha256(minutesContent(draft.minutes)) !== last.sha256;
  const base = `/conseil/seances/${found.record.sitting.slug}/proces-verbal`;
  return (
    <section class="panel" aria-labelledby="versions">
      <h2 class="panel-title" id="versions">
        {w.versions}
      </h2>
      {versions.length === 0 && <p>{w.noVersion}</p>}
      <ul>
        {versions.toReversed().map((one) => (
          <li key={one.version}>
            {w.settledAt(one.version, formatInstant(one.frozenAt, lang))}{' '}
            <a href={visit.href(`${base}.pdf?version=${one.version}`)}>{w.pdf}</a>{' '}
            <a href={visit.href(`${base}.rtf?version=${one.version}`)}>{w.rtf}</a>
            <br />
            <small>
              {w.print} <span class="hash">{one.sha256}</span>
            </small>
          </li>
        ))}
      </ul>
      {hasChanged && <Notice kind="warning" text={w.changedSince} />}
      {writes && (
        <settlingForm.Form
          visit={visit}
          thing={found}
          button={{ label: w.settle, blocked: ready ? undefined : w.settleBlocked }}
        />
      )}
      {versions.length > 0 && adoption === null && (
        <p>
          <a class="button" data-kind="secondary" href={visit.href(`${base}/approbation`)}>
            {w.adopt}
          </a>
        </p>
      )}
    </section>
  );
}

/** The signatures still to come. Nothing before the adoption, nor once all are there. */
export function MinutesSignatures({ visit, found }: Props): VNode | null {
  const { lang } = visit;
  const w = inLang(recordWords, lang);
  if (found.life.adoption === null || found.due.length === 0) return null;
  return (
    <section class="panel" aria-labelledby="signatures">
      <h2 class="panel-title" id="signatures">
        {w.signatures}
      </h2>
      <p>{w.signaturesHint}</p>
      <p>
        {w.lastSignature}{' '}
        <a href={visit.href(`/conseil/seances/${found.record.sitting.slug}/proces-verbal/correction`)}>
          {w.correctAdoption}
        </a>
      </p>
      <signatureForm.Form visit={visit} thing={found} />
    </section>
  );
}
