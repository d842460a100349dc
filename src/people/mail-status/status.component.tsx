import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { DataColumn } from '#kit/lists/list.ts';
import { stateChoices } from '#kit/lists/states.ts';
import { mailSourceNames, mailStatusNames, mailStatusTitle } from './messages.ts';
import { mailStatusesOf } from './queries.ts';
import { type MailStatus, mailStatusExportName } from './rules.ts';

/** For a list of people, so that its export keeps their refusals. */
export async function mailStatusColumn<Row extends { readonly email: string | null }>(
  { ctx, lang }: Visit,
  rows: readonly Row[],
  addressOf: (row: Row) => string | null = (row) => row.email,
): Promise<DataColumn<Row>> {
  return statusColumnOf(lang, await mailStatusesOf(ctx, rows.map(addressOf)), addressOf);
}

/** The same, for a list that has read the statuses. */
export function statusColumnOf<Row>(
  lang: Lang,
  statuses: ReadonlyMap<string, MailStatus>,
  addressOf: (row: Row) => string | null,
): DataColumn<Row> {
  return {
    id: 'envois',
    head: mailStatusTitle[lang],
    exportName: mailStatusExportName,
    type: 'choice',
    choices: stateChoices(inLang(mailStatusNames, lang), {
      allowed: 'neutral',
      unsubscribed: 'failed',
      objected: 'failed',
      dead: 'waiting',
    }),
    value: (row) => {
      const email = addressOf(row);
      return email === null ? null : (statuses.get(email)?.status ?? 'allowed');
    },
    searchable: false,
    exportOnly: statuses.size === 0,
  };
}

/** Nothing for an address that gets mailings. */
export function MailStatusNote({
  lang,
  status,
}: {
  lang: Lang;
  status: MailStatus | undefined;
}): VNode | null {
  if (!status) return null;
  return (
    <p>
      <span class="badge" data-tone="warning">
        {mailStatusNames[status.status][lang]}
      </span>{' '}
      <span class="muted">
        {mailSourceNames[status.source][lang]}, {formatPartialDate(status.since, lang)}
      </span>
    </p>
  );
}
