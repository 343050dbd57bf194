//! Messages about queries.

kinfolio_messages::messages! {
    NO_FIELD = "the household has no field `{field}`; it has {fields}";
    NO_FIELDS = "the household has defined no field `{field}`, nor any other";
    NUMBERS = "`{field}` holds numbers: write 5, >5 or 3..8";
    DAYS = "`{field}` holds days: write 2019-07-14, 2019-07, <2019 or 2018..2019";
}
