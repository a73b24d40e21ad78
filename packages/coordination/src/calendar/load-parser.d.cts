export declare function loadCronParser(): typeof import('cron-parser');
