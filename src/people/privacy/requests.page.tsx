import type { VNode } from 'preact';
import { addressIn, inLang, type Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { refuse } from '#kit/base/result.ts';
import type { ErasedPerson, SignedDocument } from '#kit/context/declaration-shape.ts';
import { may } from '#kit/context/viewer.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { TextField } from '#kit/forms/fields.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { setting, type WorkspaceSource } from '#kit/http/workspace.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { isDemoVisitor } from '../core/demo.queries.ts';
import { isDemoAddress } from '../core/demo.rules.ts';
import { peopleWords } from '../core/messages.ts';
import { departureNotice } from '../mandates/departure-notice.component.tsx';
import { mandatesOfPerson } from '../mandates/mandates.queries.ts';
import { WithAddress } from '../outbox/address.component.tsx';
import { erasePerson, exportPerson, whyNotErasable } from './actions.ts';
import { readErasedPerson } from './erased-person.queries.ts';
import { personalDataFile } from './export.page.tsx';
import { moduleNames } from './kinds.messages.ts';
import { unfinishedMailingsNaming } from './mail.queries.ts';
import { countMentions, type MentionCount } from './mentions.queries.ts';
import { eraseRefusals, privacyWords, retentionWords } from './messages.ts';
import { ErasureNotice, RetentionNotice } from './notice.component.tsx';
import { privacyPermissions } from './permissions.ts';
import { ErasedDocuments, NamingMailings, OtherAddresses } from './reach.component.tsx';
import { setRetention } from './retention.actions.ts';
import { findRetention } from './retention.queries.ts';
import { retentionDaysMax, retentionDaysMin } from './retention.rules.ts';
import { findSubject, foundMax, groundsForName, type Subject, searchSubjects } from './subject.queries.ts';

const base = '/donnees-personnelles';
const noStore = { 'cache-control': 'private, no-store' };

function searchCrumb(lang: Lang): Crumb {
  return { path: base, label: privacyWords.title[lang] };
}

function nameOf({ name, recordedName, personId }: Subject, lang: Lang): string {
  if (recordedName) return privacyWords.namedWithoutAccount[lang](recordedName);
  return name ?? privacyWords[personId === null ? 'noAccount' : 'erasedName'][lang];
}

async function subjectOf(visit: Visit): Promise<Subject> {
  return found(await findSubject(visit.ctx, visit.params['id'] ?? '', await isDemoVisitor(visit)));
}

/** GET /donnees-personnelles */
export const showSearch: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(privacyWords, lang);
  const typed = (visit.url.searchParams.get('q') ?? '').trim().slice(0, 256);
  const subjects = typed === '' ? null : await searchSubjects(ctx, typed, await isDemoVisitor(visit));
  const retention = await findRetention(ctx);
  return page(visit, {
    title: w.title,
    headers: noStore,
    crumbs: [{ path: '/mon-espace', label: peopleWords.spaceTitle[lang] }],
    heading: { lead: w.lead },
    notice: visit.url.searchParams.has('efface') && { kind: 'success', text: w.done },
    body: (
      <>
        <form class="form" method="get" action={visit.href(base)}>
          <TextField
            name="q"
            label={w.searchLabel}
            hint={w.searchHint}
            state={{ values: { q: typed }, faults: [] }}
            sentences={{}}
          />
          <div class="form-actions">
            <button class="button" type="submit">
              {w.search}
            </button>
          </div>
        </form>
        {subjects && (
          <DataTable
            caption={w.results}
            note={subjects.length >= foundMax && w.moreResults}
            empty={w.nobody}
            rows={subjects}
            columns={[
              {
                head: w.name,
                cell: (one) => <a href={visit.href(`${base}/${one.id}`)}>{nameOf(one, lang)}</a>,
              },
              { head: w.email, cell: (one) => <WithAddress text={one.email ?? w.noEmail} /> },
            ]}
          />
        )}
        {subjects?.length === 0 && <p>{w.signatoryWithoutAddress}</p>}
        <RetentionNotice lang={lang} retention={retention} />
        <p>
          <a class="button" data-kind="secondary" href={visit.href(`${base}/conservation`)}>
            {retentionWords.change[lang]}
          </a>
        </p>
      </>
    ),
  });
};

/** GET /donnees-personnelles/:id */
export const showSubject: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(privacyWords, lang);
  const subject = await subjectOf(visit);
  const grounds = subject.name === null ? [] : await groundsForName(visit.ctx, subject.personId);
  const [obstacle] = await whyNotErasable(visit.ctx, visit.viewer, subject);
  return page(visit, {
    title: nameOf(subject, lang),
    headers: noStore,
    crumbs: [searchCrumb(lang)],
    heading: {
      lead: subject.erasedAt
        ? w.erasedOn(formatInstant(subject.erasedAt, lang))
        : (subject.email ?? w.noEmail),
    },
    body: (
      <>
        <form
          class="form"
          method="post"
          action={visit.href(`${base}/${subject.id}/export`)}
          data-turbo="false"
        >
          <p>
            {w.exportHint} {subject.personId !== null && subject.email !== null && w.ownDetails}
          </p>
          <div class="form-actions">
            <button class="button" type="submit">
              {w.download}
            </button>
            {!obstacle && <a href={visit.href(`${base}/${subject.id}/effacement`)}>{w.erase}</a>}
          </div>
        </form>
        {obstacle && <Notice kind="info" text={eraseRefusals[obstacle][lang]} />}
        <ErasureNotice lang={lang} grounds={grounds} />
      </>
    ),
  });
};

/** POST /donnees-personnelles/:id/export */
export const postExport: Screen = async (visit) =>
  personalDataFile(visit, await exportPerson(visit.ctx, await subjectOf(visit)));

function Mentions({ lang, mentions }: { lang: Lang; mentions: readonly MentionCount[] }): VNode | null {
  const w = inLang(privacyWords, lang);
  if (mentions.length === 0) return null;
  return (
    <Notice kind="info" title={w.mentions}>
      <ul>
        {mentions.map(({ module, count, paths }) => (
          <li key={module}>
            {w.mentionCount(moduleNames[module]?.[lang] ?? module, count)}
            {paths.length > 0 && (
              <ul>
                {paths.map((path) => (
                  <li key={path}>
                    <a href={addressIn(lang, path)}>{path}</a>
                  </li>
                ))}
              </ul>
            )}
          </li>
        ))}
      </ul>
      <p>{w.mentionsHint}</p>
    </Notice>
  );
}

async function signedDocumentsOf({ ctx }: Visit, person: ErasedPerson): Promise<SignedDocument[]> {
  const documents: SignedDocument[] = [];
  for (const { signedDocuments } of ctx.data)
    documents.push(...((await signedDocuments?.find(ctx, person)) ?? []));
  return documents;
}

/** Changes when what goes unasked does, so that nothing goes that the page did not list. */
function listHash(documents: readonly SignedDocument[]): string {
  return sha256(JSON.stringify(documents.filter((one) => one.isTheirs)));
}

function documentQuestions(lang: Lang, documents: readonly SignedDocument[]): Question[] {
  const ticks = documents
    .filter((one) => !one.isTheirs)
    .map(
      ({ id, description }): Question => ({
        kind: 'tick',
        name: `document-${id}`,
        label: description[lang],
        optional: true,
      }),
    );
  if (ticks.length === 0) return [];
  return [{ kind: 'note', name: 'documents', label: privacyWords.doubtfulDocuments[lang] }, ...ticks];
}

/** /donnees-personnelles/:id/effacement */
export const eraseForm: ActScreens = actScreens({
  refusals: eraseRefusals,
  load: async (visit) => {
    const { ctx } = visit;
    const subject = await subjectOf(visit);
    const [obstacle] = await whyNotErasable(ctx, visit.viewer, subject);
    // The search reads every table, so it is made for the form alone, and never for a demo visitor.
    const isDemo = await isDemoVisitor(visit);
    const searches = !obstacle && visit.request.method === 'GET' && !isDemo;
    const person = await readErasedPerson(ctx, subject);
    const isShown = (email: string | null): boolean => !isDemo || email === null || isDemoAddress(email);
    const documents = (await signedDocumentsOf(visit, person)).filter(
      (one) => one.isTheirs || isShown(one.email),
    );
    const mandates = subject.personId && !obstacle ? await mandatesOfPerson(ctx, subject.personId) : [];
    return {
      subject,
      obstacle,
      addresses: {
        former: person.addresses.slice(1).filter(isShown),
        doubtful: person.doubtfulAddresses.filter(isShown),
      },
      documents,
      departure: await departureNotice(visit, mandates),
      grounds: subject.name === null ? [] : await groundsForName(ctx, subject.personId),
      mailings:
        !obstacle && visit.request.method === 'GET' ? await unfinishedMailingsNaming(ctx, person) : [],
      mentions: searches ? await countMentions(ctx, subject) : [],
    };
  },
  page: ({ lang }, { subject, obstacle, addresses, documents, departure, grounds, mentions, mailings }) => {
    const w = inLang(privacyWords, lang);
    return {
      kicker: [nameOf(subject, lang), subject.email].filter(Boolean).join(', '),
      title: w.erase,
      lead: w.eraseLead,
      crumbs: [searchCrumb(lang), { path: `${base}/${subject.id}`, label: nameOf(subject, lang) }],
      closed: obstacle ? eraseRefusals[obstacle][lang] : null,
      before: !obstacle && (
        <>
          {departure}
          <ErasedDocuments lang={lang} documents={documents} />
          <OtherAddresses lang={lang} {...addresses} searchPath={base} />
          <NamingMailings lang={lang} mailings={mailings} />
          <Mentions lang={lang} mentions={mentions} />
          <ErasureNotice lang={lang} grounds={grounds} />
        </>
      ),
      hidden: { seen: listHash(documents) },
      questions: [...documentQuestions(lang, documents), { kind: 'tick', name: 'confirm', label: w.confirm }],
    };
  },
  act: async ({ ctx, viewer }, { subject, documents }, { form, once }) => {
    if (form.text('confirm') === '') return refuse({ field: 'confirm', code: 'NOT_CONFIRMED' } as const);
    // A form sent twice finds no document left, and its key then says that it is done.
    if (documents.some((one) => one.isTheirs) && form.text('seen') !== listHash(documents))
      return refuse('DOCUMENTS_CHANGED' as const);
    const ticked = documents.filter((one) => form.text(`document-${one.id}`) !== '').map((one) => one.id);
    return erasePerson(ctx, viewer, { id: subject.id, once, ticked });
  },
  next: () => `${base}?efface`,
});

/** /donnees-personnelles/conservation */
export const retentionForm: ActScreens = actScreens({
  refusals: {},
  load: ({ ctx }) => findRetention(ctx),
  page: ({ lang }, { mailDays, withdrawnFileDays, callDays }) => {
    const w = inLang(retentionWords, lang);
    return {
      title: w.title,
      lead: w.lead,
      button: w.save,
      crumbs: [searchCrumb(lang)],
      questions: [
        { kind: 'number', name: 'mailDays', label: w.mailField, hint: w.mailHint, optional: true },
        { kind: 'number', name: 'fileDays', label: w.fileField, hint: w.fileHint, optional: true },
        { kind: 'number', name: 'callDays', label: w.callField, hint: w.callHint, optional: true },
      ],
      saved: {
        mailDays: String(mailDays ?? ''),
        fileDays: String(withdrawnFileDays ?? ''),
        callDays: String(callDays ?? ''),
      },
    };
  },
  act: async ({ ctx }, _, { form, once }) => {
    const read = new FormReader(form);
    const days = (field: string): number | null =>
      read.has(field) ? read.count(field, retentionDaysMin, retentionDaysMax) : null;
    const periods = read.result({
      mailDays: days('mailDays'),
      withdrawnFileDays: days('fileDays'),
      callDays: days('callDays'),
    });
    if (!periods.ok) return periods;
    return setRetention(ctx, periods.value, once);
  },
});

const about = {
  fr: 'Exportez ou effacez les données d’une personne, fixez leur durée de conservation.',
  en: 'Export or erase a person’s data, and set how long data is kept.',
};

export const privacyWorkspace: WorkspaceSource = {
  tools: (viewer) =>
    may(viewer, privacyPermissions, 'personal_data.manage') ? [setting(base, privacyWords.title, about)] : [],
  tasks: async (ctx, viewer) =>
    may(viewer, privacyPermissions, 'personal_data.manage') && (await findRetention(ctx)).asksCallDays
      ? [{ path: `${base}/conservation`, label: retentionWords.callsTask, due: null }]
      : [],
};
