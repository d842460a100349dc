export const companySettingsPath = '/territoire/espace-entreprises';
export const duesSettingsPath = `${companySettingsPath}?partie=cotisations`;

export const joiningPath = '/territoire/adherer';

export interface Rate {
  readonly category: string;
  /** As digits, since settings are stored as JSON. */
  readonly cents: string;
}

/** What a territory's team lets companies do from their own pages. */
export interface CompanySettings {
  /** A company's edits of its page wait in the inbox. */
  readonly reviewsEdits: boolean;
  /** A confirmed request for an introduction waits in the inbox before it goes to the company. */
  readonly approvesIntroductions: boolean;
  /** Reminds a company of an unanswered introduction, and tells the visitor when it is closed. */
  readonly remindsIntroductions: boolean;
  /** Sends companies' people the monthly mail. */
  readonly mailsMonthly: boolean;
  /** Who can join online. `companies`: only from /mon-entreprise. */
  readonly joining: 'closed' | 'companies' | 'everybody';
  readonly rates: readonly Rate[];
  /** The year that new members join, while it is still to come. */
  readonly year: number | null;
  /** The team's own payment page. */
  readonly paymentUrl: string | null;
  /** Other ways to pay, such as a bank account. */
  readonly paymentDetails: string | null;
  /** The days between automatic reminders of unpaid dues; null for none. */
  readonly reminderDays: number | null;
  /** Mails a company when the team records its membership or its payment. */
  readonly mailsMembers: boolean;
}

export const defaultCompanySettings: CompanySettings = {
  reviewsEdits: true,
  approvesIntroductions: true,
  remindsIntroductions: true,
  mailsMonthly: false,
  joining: 'closed',
  rates: [],
  year: null,
  paymentUrl: null,
  paymentDetails: null,
  reminderDays: null,
  mailsMembers: true,
};

/** The page on which to subscribe, list a company or become a member. */
export const joinPath = '/territoire/nous-rejoindre';
