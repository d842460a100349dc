// `npm run bench`: figures as ratios taken in one run, so that they hold when the machine's speed drifts.

import { availableParallelism, loadavg } from 'node:os';
import { benchActorTable } from './actor-table.ts';
import { benchAssignment } from './assignment.ts';
import { benchCalibration } from './calibration.ts';
import { benchCampaign } from './campaign.ts';
import { benchCase } from './case.ts';
import { benchChampions } from './champions.ts';
import { benchContactSheet } from './contact-sheet.ts';
import { benchCrash } from './crash.ts';
import { benchDatabaseRestarts } from './database-restarts.ts';
import { benchDev } from './dev.ts';
import { benchDossier } from './dossier.ts';
import { benchEverything } from './everything/run.ts';
import { benchFailover } from './failover.ts';
import { benchFirstPage } from './first-page.ts';
import { benchHall } from './hall.ts';
import { benchHouse } from './house.ts';
import { benchIdleMemory } from './idle-memory.ts';
import { benchImport } from './import.ts';
import { benchImportPeer } from './import-peer.ts';
import { benchImportToHome } from './import-to-home.ts';
import { benchInstructionList } from './instruction-list.ts';
import { benchJobMemory } from './job-memory.ts';
import { benchLedger } from './ledger.ts';
import { benchLedgerBalances, benchLedgerCrash, benchLedgerHistories } from './ledger-at-length.ts';
import { benchMailing } from './mailing.ts';
import { benchManyPosts } from './many-posts.ts';
import { benchMatching } from './matching.ts';
import { benchMove } from './move.ts';
import { benchNationalList } from './national-list.ts';
import { benchNetwork } from './network.ts';
import { benchPageViews } from './page-views.ts';
import { benchPagesBaseline } from './pages-baseline.ts';
import { benchPeer } from './peer.ts';
import { benchPhotos } from './photos.ts';
import { benchRealLists } from './real-lists.ts';
import { benchResults } from './results.ts';
import { benchSearchQuality } from './search-quality.ts';
import { benchSite } from './site.ts';
import { benchSmallHost } from './small-host.ts';
import { benchStarts } from './starts.ts';
import { benchStockFilter } from './stock-filter.ts';
import { benchStockImport } from './stock-import.ts';
import { benchStory } from './story.ts';
import { benchTableBrowser } from './table-browser.ts';
import { benchTableFirstUse } from './table-first-use.ts';
import { benchTableMemory } from './table-memory.ts';
import { benchUnitSearch } from './unit-search.ts';
import { benchVerify } from './verify.ts';
import { benchWordFiles } from './word-files.ts';

const benches = {
  everything: benchEverything,
  'pages-baseline': benchPagesBaseline,
  'page-views': benchPageViews,
  peer: benchPeer,
  import: benchImport,
  'import-peer': benchImportPeer,
  'import-to-home': benchImportToHome,
  'real-lists': benchRealLists,
  'national-list': benchNationalList,
  'search-quality': benchSearchQuality,
  'job-memory': benchJobMemory,
  'small-host': benchSmallHost,
  move: benchMove,
  dossier: benchDossier,
  photos: benchPhotos,
  site: benchSite,
  'many-posts': benchManyPosts,
  'contact-sheet': benchContactSheet,
  story: benchStory,
  campaign: benchCampaign,
  hall: benchHall,
  crash: benchCrash,
  mailing: benchMailing,
  'database-restarts': benchDatabaseRestarts,
  failover: benchFailover,
  'idle-memory': benchIdleMemory,
  'first-page': benchFirstPage,
  starts: benchStarts,
  dev: benchDev,
  house: benchHouse,
  matching: benchMatching,
  'actor-table': benchActorTable,
  'table-browser': benchTableBrowser,
  'table-first-use': benchTableFirstUse,
  case: benchCase,
  'table-memory': benchTableMemory,
  'stock-import': benchStockImport,
  'stock-filter': benchStockFilter,
  'unit-search': benchUnitSearch,
  assignment: benchAssignment,
  calibration: benchCalibration,
  champions: benchChampions,
  network: benchNetwork,
  results: benchResults,
  instruction: benchInstructionList,
  ledger: benchLedger,
  'ledger-balances': benchLedgerBalances,
  'ledger-histories': benchLedgerHistories,
  'ledger-crash': benchLedgerCrash,
  verification: benchVerify,
  'word-files': benchWordFiles,
} as const;
const wanted = process.argv.slice(2);
const say = (line: string) => process.stdout.write(`${line}\n`);

const busy = loadavg()[0]?.toFixed(1);
say(
  `Totem bench, ${new Date().toISOString().slice(0, 10)}, Node ${process.versions.node}, ${availableParallelism()} cores, load average before it ${busy}`,
);
for (const [name, bench] of Object.entries(benches)) {
  if (wanted.length === 0 || wanted.includes(name)) await bench(say);
}
process.exit(0);
