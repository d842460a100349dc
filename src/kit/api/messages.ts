import type { Said } from '../base/i18n.ts';

export const apiLimits = { batchItems: 100, bodyBytes: 1_000_000, idempotencyHours: 24 } as const;

interface ProblemWords {
  readonly status: number;
  /** With the type `about:blank`, the title is the name of the status (RFC 9457, 4.2.1). */
  readonly title: string;
  readonly detail: Said;
}

const titles = {
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  412: 'Precondition Failed',
  413: 'Content Too Large',
  415: 'Unsupported Media Type',
  422: 'Unprocessable Content',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  503: 'Service Unavailable',
} as const;

function problem(status: keyof typeof titles, fr: string, en: string): ProblemWords {
  return { status, title: titles[status], detail: { fr, en } };
}

export const problems = {
  BAD_PARAMETERS: problem(
    400,
    'Corrigez les paramètres indiqués dans « errors ».',
    'Correct the parameters listed in “errors”.',
  ),
  BAD_JSON: problem(
    400,
    'Le corps de la requête n’est pas du JSON valide en UTF-8, ou dépasse 100 niveaux ou 300 000 valeurs.',
    'The request body is not valid JSON in UTF-8, or has over 100 levels or 300,000 values.',
  ),
  BAD_IDEMPOTENCY_KEY: problem(
    400,
    'L’en-tête Idempotency-Key doit compter de 1 à 255 caractères.',
    'The Idempotency-Key header must have 1 to 255 characters.',
  ),
  TOKEN_REQUIRED: problem(
    401,
    'Envoyez un jeton dans l’en-tête « Authorization: Bearer ».',
    'Send a token in the “Authorization: Bearer” header.',
  ),
  TOKEN_INVALID: problem(
    401,
    'Ce jeton est inconnu, expiré ou révoqué, ou son titulaire n’a plus de rôle.',
    'This token is unknown, expired or revoked, or its owner no longer has a role.',
  ),
  READ_ONLY_TOKEN: problem(403, 'Ce jeton ne permet que la lecture.', 'This token only allows reading.'),
  LIMITED_TOKEN: problem(
    403,
    'Ce jeton a été créé avant l’ajout de ces données à l’API. Créez-en un nouveau pour y accéder.',
    'This token was created before this data was added to the API. Create a new one to access it.',
  ),
  FORBIDDEN: problem(
    403,
    'Les rôles du titulaire de ce jeton ne le permettent pas, ou pas dans ce territoire.',
    'The roles of this token’s owner do not allow this, or not in this territory.',
  ),
  NOT_FOUND: problem(404, 'Rien n’a été trouvé à cette adresse.', 'Nothing was found at this address.'),
  METHOD_NOT_ALLOWED: problem(
    405,
    'Cette adresse n’accepte pas cette méthode.',
    'This address does not accept this method.',
  ),
  NOT_WRITABLE: problem(
    405,
    'Ces données ne se modifient pas par l’API. Les décisions, les votes et les paiements se font sur le site.',
    'This data cannot be changed through the API. Decisions, votes and payments are made on the site.',
  ),
  CHANGED_MEANWHILE: problem(
    412,
    'L’enregistrement a changé depuis votre lecture. Relisez-le, puis réessayez avec son nouvel ETag.',
    'The record has changed since you read it. Read it again, then retry with its new ETag.',
  ),
  BODY_TOO_LARGE: problem(413, 'Le corps de la requête dépasse 1 Mo.', 'The request body is over 1 MB.'),
  NOT_JSON: problem(
    415,
    'Envoyez du JSON, avec l’en-tête « Content-Type: application/json ».',
    'Send JSON, with the “Content-Type: application/json” header.',
  ),
  INVALID_FIELDS: problem(
    422,
    'Rien n’a été enregistré. Corrigez les erreurs indiquées dans « errors ».',
    'Nothing was saved. Correct the errors listed in “errors”.',
  ),
  KEY_REUSED: problem(
    422,
    'Cette valeur d’Idempotency-Key a déjà servi pour une autre requête.',
    'This Idempotency-Key was already used for a different request.',
  ),
  TOO_MANY_REQUESTS: problem(
    429,
    'Trop de requêtes. Attendez le nombre de secondes indiqué par Retry-After.',
    'Too many requests. Wait for the number of seconds given in Retry-After.',
  ),
  FAILED: problem(
    500,
    'Une erreur est survenue. Communiquez la référence à l’administrateur du site.',
    'Something went wrong. Give the reference to the site administrator.',
  ),
  UNAVAILABLE: problem(
    503,
    'La base de données est indisponible, ou la mémoire manque. Réessayez, avec la même Idempotency-Key pour une écriture.',
    'The database is unavailable, or memory is short. Try again, with the same Idempotency-Key for a write.',
  ),
} as const;
export type ProblemCode = keyof typeof problems;

export const apiFaults = {
  REQUIRED: { fr: 'Ce champ est obligatoire.', en: 'This field is required.' },
  UNKNOWN_FIELD: { fr: 'Ce champ n’existe pas.', en: 'There is no such field.' },
  READ_ONLY: { fr: 'Ce champ ne peut pas être modifié.', en: 'This field cannot be changed.' },
  NOT_AN_OBJECT: { fr: 'Envoyez un objet JSON.', en: 'Send a JSON object.' },
  BAD_CHARACTER: {
    fr: 'Ce texte contient un caractère nul ou non valide.',
    en: 'This text contains a NUL or invalid character.',
  },
  UNKNOWN_PARAMETER: { fr: 'Ce paramètre n’existe pas.', en: 'There is no such parameter.' },
  REPEATED_PARAMETER: {
    fr: 'Donnez ce paramètre une seule fois.',
    en: 'This parameter can only be used once.',
  },
  BAD_CURSOR: {
    fr: 'Ce curseur n’est pas valide. Suivez l’adresse donnée dans « next ».',
    en: 'This cursor is not valid. Use the URL returned in “next”.',
  },
  UNKNOWN_TERRITORY: { fr: 'Ce territoire n’existe pas.', en: 'This territory does not exist.' },
  REFUSED: { fr: 'Cette modification est refusée.', en: 'This change was rejected.' },
} as const satisfies Record<string, Said>;
