/** Where the open datasets about companies answer; null for one that is not to be contacted. */
export interface DatasetAddresses {
  readonly bodacc: string | null;
  readonly ratios: string | null;
}

const datasets = 'api/explore/v2.1/catalog/datasets';

/**
 * The public addresses are used only with `TOTEM_RECHERCHE_ENTREPRISES=on`: an operator who names a server of their own gets no call
 * to any other. Adds to `faults` the name of each variable that is not an HTTP address.
 */
export function readDatasetAddresses(
  env: Readonly<Record<string, string | undefined>>,
  faults: string[],
): DatasetAddresses {
  const isPublic = env['TOTEM_RECHERCHE_ENTREPRISES'] === 'on';
  const address = (name: string, given: string | undefined, usual: string): string | null => {
    if (!given) return isPublic ? usual : null;
    if (/^https?:\/\/\S+$/.test(given) && URL.canParse(given)) return given;
    if (given !== 'off') faults.push(name);
    return null;
  };
  return {
    bodacc: address(
      'TOTEM_BODACC_URL',
      env['TOTEM_BODACC_URL'],
      `https://bodacc-datadila.opendatasoft.com/${datasets}/annonces-commerciales`,
    ),
    ratios: address(
      'TOTEM_RATIOS_URL',
      env['TOTEM_RATIOS_URL'],
      `https://data.economie.gouv.fr/${datasets}/ratios_inpi_bce`,
    ),
  };
}
