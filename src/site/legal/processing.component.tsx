// The facts that the privacy notice and the record of processing both give.

import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Purpose } from '#kit/context/purposes.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Fold } from '#kit/ui/fold.tsx';
import { ErasureNotice, RetentionNotice, retentionLines, retentionStart } from '#people/parts.tsx';
import { findRetention, type Retention } from '#people/public.ts';
import type { LegalSettings } from '../core/legal.rules.ts';
import { MailLink, MissingFacts, NoContact } from './contact.component.tsx';
import { contactWords } from './messages.ts';
import { basisNames, processingWords } from './processing.messages.ts';
import { purposeWords } from './purposes.messages.ts';
import { pursuedPurposes, readLegal } from './queries.ts';
import { proposedBasis } from './rules.ts';

export interface ProcessingFact {
  readonly label: string;
  readonly lines: readonly string[];
}

function fact(label: string, ...lines: readonly (string | null | undefined)[]): ProcessingFact {
  return { label, lines: lines.flatMap((line) => line || []) };
}

/** A fact that was not entered has no line. */
export function controllerFacts({ contacts }: LegalSettings, lang: Lang): ProcessingFact[] {
  const w = inLang(contactWords, lang);
  return [
    fact(w.organisation, contacts?.organisation, contacts?.address, contacts?.phone),
    fact(w.email, contacts?.email),
    fact(w.dpoEmail, contacts?.dpoEmail),
    fact(w.host, contacts?.host),
    fact(w.processors, contacts?.processors?.[lang]),
    fact(w.transfers, contacts?.transfers?.[lang]),
  ];
}

export function proposedBasisName(purpose: Purpose, legal: LegalSettings, lang: Lang): string {
  const basis = proposedBasis(purpose, legal);
  return (basis ? basisNames[basis] : processingWords.eitherBasis)[lang];
}

export function purposeFacts(
  purpose: Purpose,
  legal: LegalSettings,
  retention: Retention,
  lang: Lang,
): ProcessingFact[] {
  const w = inLang(processingWords, lang);
  const { aim, people, data, recipients, kept } = purposeWords[purpose];
  const choice = legal.processing?.choices[purpose];
  const periods = retentionLines(retention, lang)
    .filter((line) => line.purposes.includes(purpose))
    .map(({ title, text }) => `${title}. ${text}`);
  return [
    fact(w.aim, aim[lang]),
    choice?.basis
      ? fact(w.basis, basisNames[choice.basis][lang])
      : fact(w.proposedBasis, proposedBasisName(purpose, legal, lang)),
    fact(w.people, people[lang]),
    fact(w.data, data[lang]),
    fact(w.recipients, recipients[lang], choice?.recipients?.[lang]),
    fact(w.period, ...periods, kept?.[lang], choice?.period && w.chosenPeriod(choice.period[lang])),
  ];
}

function Facts({ facts }: { readonly facts: readonly ProcessingFact[] }): VNode {
  return (
    <dl class="facts">
      {facts
        .filter(({ lines }) => lines.length > 0)
        .map(({ label, lines }) => (
          <Fact key={label} term={label}>
            {lines.map((line) => (
              <div key={line}>{line}</div>
            ))}
          </Fact>
        ))}
    </dl>
  );
}

/** What the privacy page shows before and after its editable sections. */
export async function privacyNotice(
  visit: Visit,
): Promise<Readonly<Record<'before' | 'after', VNode | null>>> {
  const { ctx, lang } = visit;
  const w = inLang(processingWords, lang);
  const [legal, retention] = await Promise.all([readLegal(ctx), findRetention(ctx)]);
  const { contacts } = legal;
  if (legal.processing?.isPublished === false) {
    const after = (
      <>
        <RetentionNotice lang={lang} retention={retention} />
        <ErasureNotice lang={lang} />
      </>
    );
    return { before: null, after };
  }
  const before = (
    <>
      <MissingFacts visit={visit} legal={legal} page="privacy" />
      <section class="prose" aria-labelledby="responsable">
        <h2 id="responsable">{w.controller}</h2>
        {contacts ? <Facts facts={controllerFacts(legal, lang)} /> : <NoContact visit={visit} />}
        {contacts && (
          <p>
            {w.rightsContact} <MailLink email={contacts.dpoEmail ?? contacts.email} />
          </p>
        )}
      </section>
    </>
  );
  const after = (
    <>
      <section class="prose" aria-labelledby="conservation">
        <h2 id="conservation">{w.purposes}</h2>
        <p>
          {w.purposesLead} {retentionStart(retention, lang)}
        </p>
        {pursuedPurposes(ctx).map((purpose) => (
          <Fold key={purpose} title={<h3>{purposeWords[purpose].title[lang]}</h3>} compact>
            <Facts facts={purposeFacts(purpose, legal, retention, lang)} />
          </Fold>
        ))}
      </section>
      <ErasureNotice lang={lang} areas={ctx} />
    </>
  );
  return { before, after };
}
