// What a link from a territory's site may say of a company. It only fills in the sign-up form, which checks it like any typed answer.

export interface ApplicantDetails {
  readonly organisation?: string | undefined;
  /** Or only its SIREN. */
  readonly siret?: string | undefined;
  /** A territory's own site. */
  readonly site?: string | undefined;
}

export function readApplicantDetails(query: URLSearchParams): Record<keyof ApplicantDetails, string> {
  const name = (query.get('organisation') ?? '').slice(0, 140).toWellFormed();
  return {
    organisation: name.replace(/[\p{Cc}\p{Cf}]/gu, ' ').trim(),
    siret: /^\d{9}(\d{5})?$/.exec(query.get('siret') ?? '')?.[0] ?? '',
    site: /^https?:\/\/[!-~]{1,480}$/.exec(query.get('site') ?? '')?.[0] ?? '',
  };
}

/** `path` has no query. */
export function withApplicantDetails(path: string, { organisation, siret, site }: ApplicantDetails): string {
  const query = new URLSearchParams({
    ...(organisation && { organisation }),
    ...(siret && { siret }),
    ...(site && { site }),
  });
  return query.size > 0 ? `${path}?${query}` : path;
}
