import { testBackup } from './backup-checks.ts';
import { testUpgrade } from './upgrade-checks.ts';

testUpgrade('d53429cc-example');
testBackup('d53429cc-example', 'embedded');
