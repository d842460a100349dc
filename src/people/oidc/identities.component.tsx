import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { oidcWords } from './messages.ts';
import type { IdentityProvider } from './provider.rules.ts';
import type { LinkedIdentity } from './queries.ts';

interface Props {
  readonly visit: Visit;
  readonly provider: IdentityProvider | null;
  readonly identities: readonly LinkedIdentity[];
}

/** The identities linked to one's account, those of a former provider included. */
export function LinkedIdentities({ visit, provider, identities }: Props): VNode | null {
  if (!provider && identities.length === 0) return null;
  const w = inLang(oidcWords, visit.lang);
  const nameOf = ({ issuer }: LinkedIdentity): string =>
    provider && new URL(provider.issuer).href === new URL(issuer).href ? provider.name : issuer;
  const unlink = ({ id }: LinkedIdentity): VNode => (
    <form method="post" action={visit.href(`/mon-compte/identites/${id}/retrait`)}>
      <button type="submit" class="button" data-kind="secondary">
        {w.unlink}
      </button>
    </form>
  );
  return (
    <section aria-labelledby="identities">
      <h2 id="identities">{w.identities}</h2>
      <DataTable
        caption={w.provider}
        hideCaption
        rows={identities}
        empty={w.none(provider?.name ?? '')}
        columns={[
          { head: w.provider, cell: nameOf },
          { head: w.linkedOn, cell: (one) => formatInstant(one.created_at, visit.lang) },
          { head: w.action, cell: unlink },
        ]}
      />
      {provider?.emailLinks === 'off' && <p>{w.linkEndsTokens}</p>}
      {provider && (
        <form method="post" action={visit.href('/mon-compte/identites')} data-turbo="false">
          <button type="submit" class="button" data-kind="secondary">
            {w.link(provider.name)}
          </button>
        </form>
      )}
    </section>
  );
}
