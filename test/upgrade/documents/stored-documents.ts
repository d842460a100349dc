// The addresses of a snapshot's issued documents.

import type { Address } from '../instance.ts';
import type { Snapshot } from '../snapshot.ts';

export function storedDocuments({ tables }: Snapshot): Address[] {
  const rows = (name: string): Record<string, string | null | undefined>[] => {
    const { columns = [], rows: all = [] } = tables.find((table) => table.name === name) ?? {};
    return all.map((row) => Object.fromEntries(columns.map((column, rank) => [column.name, row[rank]])));
  };
  const as = (who: string, paths: readonly string[]): Address[] => paths.map((path) => ({ who, path }));
  const slugs = new Map(rows('label.candidature').map(({ id, slug }) => [id, slug]));
  const receipts = rows('label.deposit').map(
    ({ candidature_id: id, number }) => `/candidatures/${slugs.get(id)}/depots/${number}/recepisse.pdf`,
  );
  const editions = rows('label.edition').map(
    ({ slug, version }) => `/appels/${slug}/edition.pdf?version=${version}`,
  );
  const sittings = rows('council.sitting').flatMap(({ slug }) =>
    ['convocation', 'deliberations-examinees'].map((name) => `/conseil/seances/${slug}/${name}.pdf`),
  );
  const minutes = rows('council.sitting')
    .filter(({ id }) => rows('council.minutes_version').some((version) => version['sitting_id'] === id))
    .map(({ slug }) => `/conseil/seances/${slug}/proces-verbal.pdf`);
  const sessions = new Map(rows('label.session').map(({ id, slug }) => [id, slug]));
  const opinions = rows('label.session_candidature')
    .filter(({ id }) => rows('label.advice').some((advice) => advice['session_candidature_id'] === id))
    .map(
      (place) =>
        `/jury/${sessions.get(place['session_id'])}/avis/${slugs.get(place['candidature_id'])}/avis.pdf`,
    );
  const applications = rows('funding.application').map(
    ({ id }) => `/financements/dossiers/${id}/recepisse.pdf`,
  );
  const calls = rows('funding.call').map(({ slug }) => `/financements/appels/${slug}/reglement.pdf`);
  const notices = rows('funding.recovery').map(
    ({ application_id: id, number }) => `/financements/dossiers/${id}/recouvrements/courrier-${number}.pdf`,
  );
  const certificates = rows('funding.certificate').map(
    ({ order_id: id }) => `/financements/paiements/certificats/${id}/certificat.pdf`,
  );
  return [
    ...as('', [...calls.slice(0, 3), ...minutes]),
    ...as('programme-office', opinions),
    ...as('territory-lead', [
      ...receipts.slice(0, 2),
      ...receipts.slice(2).slice(-2),
      ...editions.slice(0, 1),
    ]),
    ...as('council-secretariat', sittings.slice(0, 4)),
    ...as('operator', [...applications.slice(-2), ...notices.slice(0, 1), ...certificates.slice(0, 2)]),
  ];
}
