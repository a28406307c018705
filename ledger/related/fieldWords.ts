// What the name of a field suggests. It only chooses what to show first, and a value always appears under its field's own name.

export const TITLE_FIELD = /(?:name|title|label|subject)$/i;
export const STATUS_FIELD = /(?:status|state|stage|phase)$/i;
export const AMOUNT_FIELD = /amount|quantity|qty|price|balance|total|cost|budget|points|credits|coins|weight|value$/i;
