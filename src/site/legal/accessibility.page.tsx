import { Fragment, type VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatShare } from '#kit/base/numbers.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { accessibilityLevels } from '#kit/http/messages.ts';
import type { Screen } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { accessibilityLevel, auditExpiry, validAudit } from '../core/legal.rules.ts';
import { PageText } from '../core/text.component.tsx';
import { statementWords } from './accessibility.messages.ts';
import { administers, type LegalProps, MailLink, MissingFacts, NoContact } from './contact.component.tsx';
import { legalWords } from './messages.ts';
import { readLegal, type StatementDates, statementDates } from './queries.ts';
import { legalPaths } from './rules.ts';

/** GET /accessibilite: the statement, in the format that the RGAA sets. */
export const showAccessibility: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const props = { visit, legal: await readLegal(ctx) };
  return page(visit, {
    title: statementWords.title[lang],
    description: statementWords.scope[lang](visit.site.identity.name, visit.site.publicUrl),
    heading: {},
    actions: administers(visit) ? [{ path: legalPaths.statement, label: legalWords.edit[lang] }] : [],
    body: (
      <>
        <MissingFacts {...props} page="accessibility" />
        <div class="prose">
          <Commitment {...props} />
          <Status {...props} />
          <InaccessibleContent {...props} />
          <Preparation {...props} dates={await statementDates(ctx)} />
          <ContactAndRemedies {...props} />
        </div>
      </>
    ),
  });
};

/** A list from the audit, typed or pasted one item a line. */
function Lines({ text }: { readonly text: string }): VNode {
  const lines = text.split('\n').map((line) => line.trim().replace(/^[-*•]\s+/, ''));
  return (
    <ul lang="fr">
      {lines.filter(Boolean).map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}

function Commitment({ visit, legal: { contacts, statement } }: LegalProps): VNode {
  const w = inLang(statementWords, visit.lang);
  return (
    <>
      <p>
        {contacts ? <span lang="fr">{contacts.organisation}</span> : w.publisher} {w.commitment}
      </p>
      <p>{w.strategy}</p>
      <ul>
        {(['multiYearPlan', 'yearlyPlan'] as const).map((plan) => (
          <li key={plan}>
            {statement?.[plan] ? <a href={statement[plan]}>{w[plan]}</a> : w.noPlan(w[plan])}
          </li>
        ))}
      </ul>
      <p>{w.scope(visit.site.identity.name, visit.site.publicUrl)}</p>
    </>
  );
}

function Status({ visit: { ctx, lang, site }, legal }: LegalProps): VNode {
  const w = inLang(statementWords, lang);
  const audit = validAudit(legal, ctx.now());
  const day = (date: string): string => formatPartialDate(date, lang);
  return (
    <>
      <h2>{w.status}</h2>
      <p>{w.level(site.identity.name, accessibilityLevels[accessibilityLevel(legal, ctx.now())][lang])}</p>
      <h3>{w.results}</h3>
      {audit ? (
        <p>
          {w.audited(
            audit.auditor,
            day(audit.auditedOn),
            formatShare(audit.rate, lang),
            audit.rgaaVersion.replace(/^RGAA\s*/i, ''),
          )}{' '}
          {audit.report && <a href={audit.report}>{w.report}</a>}
        </p>
      ) : (
        <>
          <p>
            {w.noAudit} {legal.audit && w.expired(day(legal.audit.auditedOn), day(auditExpiry(legal.audit)))}
          </p>
          <p>{w.softwareTests}</p>
          <p>{w.readerTests}</p>
          <p>{w.notTested}</p>
        </>
      )}
    </>
  );
}

function InaccessibleContent({ visit, legal }: LegalProps): VNode {
  const w = inLang(statementWords, visit.lang);
  const audit = validAudit(legal, visit.ctx.now());
  const { statement } = legal;
  return (
    <>
      <h2>{w.content}</h2>
      <p>{w.contentLead}</p>
      <h3>{w.faults}</h3>
      {!audit && <p>{w.faultsUnknown}</p>}
      {audit?.faults && <Lines text={audit.faults} />}
      {statement?.knownFaults && <PageText visit={visit} text={statement.knownFaults} topHeading={4} />}
      {audit && !audit.faults && !statement?.knownFaults && <p>{w.nothing}</p>}
      {(['derogations', 'exemptions'] as const).map((part) => (
        <Fragment key={part}>
          <h3>{w[part]}</h3>
          {statement?.[part] ? (
            <PageText visit={visit} text={statement[part]} topHeading={4} />
          ) : (
            <p>{w.nothing}</p>
          )}
        </Fragment>
      ))}
    </>
  );
}

function Preparation({
  visit: { ctx, lang },
  legal,
  dates,
}: LegalProps & { readonly dates: StatementDates | null }): VNode {
  const w = inLang(statementWords, lang);
  const audit = validAudit(legal, ctx.now());
  const first = legal.statement?.establishedOn ?? (dates && civilDay(dates.first));
  return (
    <>
      <h2>{w.preparation}</h2>
      <p>
        {dates
          ? w.established(formatPartialDate(first, lang), formatDay(dates.last, lang))
          : w.notEstablished}
      </p>
      <h3>{w.technologies}</h3>
      <p>HTML, CSS, JavaScript, SVG, WAI-ARIA.</p>
      {(['environment', 'tools', 'pages'] as const).map((part) => (
        <Fragment key={part}>
          <h3>{w[part]}</h3>
          {audit ? <Lines text={audit[part]} /> : <p>{w.notAudited}</p>}
        </Fragment>
      ))}
    </>
  );
}

function ContactAndRemedies({ visit, legal: { contacts } }: LegalProps): VNode {
  const w = inLang(statementWords, visit.lang);
  return (
    <>
      <h2>{w.feedback}</h2>
      <p>{w.feedbackLead}</p>
      {contacts ? (
        <ul>
          <li>
            {w.write} <MailLink email={contacts.accessibilityEmail ?? contacts.email} />
          </li>
          <li>
            {w.contact}{' '}
            <a href={visit.href('/contact')} lang="fr">
              {contacts.organisation}, {contacts.address}
            </a>
          </li>
        </ul>
      ) : (
        <NoContact visit={visit} />
      )}
      <h2>{w.remedies}</h2>
      <p>{w.remediesLead}</p>
      <ul>
        <li>
          <a href="https://www.defenseurdesdroits.fr/nous-contacter-355">{w.ombudsman}</a>
        </li>
        <li>
          <a href="https://www.defenseurdesdroits.fr/carte-des-delegues">{w.delegate}</a>
        </li>
        <li>
          {w.post} <span lang="fr">Défenseur des droits, Libre réponse 71120, 75342 Paris CEDEX 07</span>
        </li>
      </ul>
    </>
  );
}
